package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Durations;
import io.grpc.Status.Code;
import io.usher.core.command.ReportLogon;
import io.usher.core.model.LogPosition;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.session.Fence;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.ControlHostLogonsRequest;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.ListPoolsRequest;
import io.usher.proto.v1.ListPoolsResponse;
import io.usher.proto.v1.LogonControl;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.ReadConsistency;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Pools are read, one and page by page. */
class PoolReadGrpcTest {

    private final ApiFixture api = new ApiFixture();
    private final PoolCalls pools = new PoolCalls(api);

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void statesRevisionTimeBrokerAndTermInEveryAnswer() {
        pools.create("office", Pool.getDefaultInstance());

        var header = api.pools()
                .getPool(GetPoolRequest.newBuilder().setName("pools/office").build())
                .getHeader();

        assertThat(header.getRevision()).isEqualTo(1);
        assertThat(header.getBroker()).isEqualTo("b1");
        assertThat(header.getTerm()).isEqualTo(7);
        assertThat(header.getLogTime().getSeconds()).isEqualTo(1000);
    }

    @Test
    void tellsThatAPoolDoesNotExist() {
        Errors error = Errors.of(() -> pools.get("nowhere"));

        assertThat(error.code()).isEqualTo(Code.NOT_FOUND);
        assertThat(error.reason()).isEqualTo("POOL_NOT_FOUND");
    }

    @Test
    void answersStaleReadsWithoutAPrimary() {
        pools.create("office", Pool.getDefaultInstance());
        api.broker.fail(Meaning.NO_PRIMARY);

        GetPoolRequest.Builder request = GetPoolRequest.newBuilder().setName("pools/office");
        assertThat(Errors.of(() -> api.pools().getPool(request.build())).reason())
                .isEqualTo("NO_PRIMARY");
        assertThat(api.pools()
                        .getPool(request.setConsistency(ReadConsistency.READ_CONSISTENCY_STALE)
                                .build())
                        .getPool()
                        .getName())
                .isEqualTo("pools/office");
    }

    @Test
    void countsHostsSessionsAndSeats() {
        api.furnish();
        api.addHost("h2");

        Pool pool = pools.get("office");

        assertThat(pool.getHostCount()).isEqualTo(2);
        assertThat(pool.getSeatCount()).isEqualTo(500);
        assertThat(pool.getSessionCount()).isZero();
    }

    /** Of three hosts with 250 seats each one is lost and one is drained. */
    @Test
    void tellsHowManySessionsCanStillBegin() {
        api.furnish();
        api.addHost("h2");
        api.addHost("h3");
        api.lose("h2");
        api.hosts()
                .controlHostLogons(ControlHostLogonsRequest.newBuilder()
                        .setName("hosts/h3")
                        .setLogonControl(LogonControl.LOGON_CONTROL_DRAIN)
                        .build());
        api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser("alice")
                        .setResource("resources/desk")
                        .build());

        Pool pool = pools.get("office");

        assertThat(pool.getHostCount()).isEqualTo(3);
        assertThat(pool.getOpenHostCount()).isEqualTo(1);
        assertThat(pool.getLostHostCount()).isEqualTo(1);
        assertThat(pool.getSeatCount()).isEqualTo(500);
        assertThat(pool.getFreeSeatCount()).isEqualTo(249);
        assertThat(pool.getWaitingCount()).isZero();
    }

    @Test
    void anUnhealthyHostOffersNoSeats() {
        api.furnish();
        api.addHost("h2");
        Assignment assigned = api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser("alice")
                        .setResource("resources/desk")
                        .build())
                .getAssignment();
        api.broker.apply(new ReportLogon(
                Names.session(assigned.getSession()),
                new Fence(LogPosition.parse(assigned.getFence())),
                LogonOutcome.UNREACHABLE,
                "",
                Optional.empty()));

        Pool pool = pools.get("office");

        assertThat(pool.getUnhealthyHostCount()).isEqualTo(1);
        assertThat(pool.getOpenHostCount()).isEqualTo(1);
        assertThat(pool.getFreeSeatCount()).isEqualTo(250);
    }

    @Test
    void countsWhoWaits() {
        api.furnish();
        api.lose("h1");
        api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser("alice")
                        .setResource("resources/desk")
                        .setMaxWait(Durations.fromSeconds(60))
                        .build());

        assertThat(pools.get("office").getWaitingCount()).isEqualTo(1);
        assertThat(pools.get("office").getFreeSeatCount()).isZero();
    }

    @Test
    void listsHostsOfAState() {
        api.furnish();
        api.addHost("h2");
        api.lose("h2");
        ListHostsRequest.Builder request = ListHostsRequest.newBuilder().setPool("pools/office");

        assertThat(api.hosts()
                        .listHosts(request.setState(Host.State.STATE_LOST).build())
                        .getHostsList())
                .extracting(Host::getName)
                .containsExactly("hosts/h2");
        assertThat(api.hosts()
                        .listHosts(request.setState(Host.State.STATE_UP).build())
                        .getHostsList())
                .extracting(Host::getName)
                .containsExactly("hosts/h1");
    }

    @Test
    void listsPageByPageInOrderOfName() {
        List.of("c", "a", "e", "b", "d").forEach(id -> pools.create(id, Pool.getDefaultInstance()));
        List<String> names = new ArrayList<>();
        String token = "";
        int pages = 0;
        do {
            ListPoolsResponse page = api.pools()
                    .listPools(ListPoolsRequest.newBuilder()
                            .setPageSize(2)
                            .setPageToken(token)
                            .build());
            page.getPoolsList().forEach(pool -> names.add(pool.getName()));
            token = page.getNextPageToken();
            pages++;
        } while (!token.isEmpty());

        assertThat(names).containsExactly("pools/a", "pools/b", "pools/c", "pools/d", "pools/e");
        assertThat(pages).isEqualTo(3);
    }

    @Test
    void refusesAPageTokenThatItDidNotGive() {
        ListPoolsRequest request = ListPoolsRequest.newBuilder()
                .setPageToken("bm90IG91cnMgYXQgYWxs")
                .build();

        Errors error = Errors.of(() -> api.pools().listPools(request));

        assertThat(error.code()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(error.reason()).isEqualTo("INVALID_PAGE_TOKEN");
    }

    @Test
    void refusesANegativePageSize() {
        ListPoolsRequest request = ListPoolsRequest.newBuilder().setPageSize(-1).build();

        assertThat(Errors.of(() -> api.pools().listPools(request)).fields()).containsExactly("page_size");
    }
}
