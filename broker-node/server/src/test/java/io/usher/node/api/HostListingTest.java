package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.HostLoad;
import io.usher.core.command.ReportLoads;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.ControlHostLogonsRequest;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.ListHostsRequest.Order;
import io.usher.proto.v1.ListHostsResponse;
import io.usher.proto.v1.LogonControl;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Hosts are sorted and filtered by the broker. h1 has a session, h3 is drained, and x4 was busy when it was lost. */
class HostListingTest {

    private final ApiFixture api = new ApiFixture().furnish();

    @BeforeEach
    void addHosts() {
        api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser("alice")
                        .setResource("resources/desk")
                        .build());
        List.of("h2", "h3", "x4").forEach(api::addHost);
        api.broker.apply(new ReportLoads(
                List.of(load("h1", 90, 3), load("h2", 1000, 1), load("h3", 200, 7), load("x4", 900, 8))));
        api.lose("x4");
        api.hosts()
                .controlHostLogons(ControlHostLogonsRequest.newBuilder()
                        .setName("hosts/h3")
                        .setLogonControl(LogonControl.LOGON_CONTROL_DRAIN)
                        .build());
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void eachOrderHoldsAcrossPages() {
        assertThat(all(by(Order.ORDER_NAME))).containsExactly("h1", "h2", "h3", "x4");
        assertThat(all(by(Order.ORDER_TROUBLE))).containsExactly("x4", "h3", "h1", "h2");
        assertThat(all(by(Order.ORDER_CPU))).containsExactly("h2", "h3", "h1", "x4");
        assertThat(all(by(Order.ORDER_MEMORY))).containsExactly("h3", "h1", "h2", "x4");
        assertThat(all(by(Order.ORDER_SESSIONS).setLowestFirst(true))).containsExactly("h2", "h3", "x4", "h1");
    }

    @Test
    void filtersApplyWithAndWithoutAnOrder() {
        assertThat(all(by(Order.ORDER_CPU).setIdContains("H"))).containsExactly("h2", "h3", "h1");
        assertThat(all(by(Order.ORDER_UNSPECIFIED).setClosedOnly(true))).containsExactly("h3");
    }

    @Test
    void aListWithAnOrderCountsAllItsPages() {
        assertThat(list(by(Order.ORDER_NAME).setIdContains("h")).getTotalSize()).isEqualTo(3);
        assertThat(list(by(Order.ORDER_UNSPECIFIED)).hasTotalSize()).isFalse();
    }

    @Test
    void refusesTheTokenOfAnotherOrderAndAnUnknownOrder() {
        String token = list(by(Order.ORDER_CPU)).getNextPageToken();

        assertThat(Errors.of(() -> list(by(Order.ORDER_MEMORY).setPageToken(token)))
                        .reason())
                .isEqualTo("INVALID_PAGE_TOKEN");
        assertThat(Errors.of(() -> list(by(Order.ORDER_CPU).setOrderValue(99))).reason())
                .isEqualTo("INVALID_FIELD");
    }

    private HostLoad load(String id, int cpuPermille, long gibibytes) {
        String incarnation = api.hosts()
                .getHost(GetHostRequest.newBuilder().setName("hosts/" + id).build())
                .getHost()
                .getIncarnation();
        LogPosition registered = LogPosition.parse(incarnation);
        return new HostLoad(
                new HostId(id), new HostIncarnation(registered), cpuPermille, gibibytes << 30, 8L << 30, registered);
    }

    private static ListHostsRequest.Builder by(Order order) {
        return ListHostsRequest.newBuilder().setOrder(order).setPageSize(1);
    }

    private ListHostsResponse list(ListHostsRequest.Builder request) {
        return api.hosts().listHosts(request.build());
    }

    private List<String> all(ListHostsRequest.Builder request) {
        List<String> ids = new ArrayList<>();
        do {
            ListHostsResponse page = list(request);
            page.getHostsList().forEach(host -> ids.add(host.getName().replace("hosts/", "")));
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        return ids;
    }
}
