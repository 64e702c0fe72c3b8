package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.BalancingMethod;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.DeletePoolRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.ReplayRequest;
import io.usher.proto.v1.ReplayResponse;
import io.usher.proto.v1.ReplayServiceGrpc;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.SessionServiceGrpc;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log of a real broker once more: the same state, and what another policy would have decided. */
class ReplayOfABrokerTest {

    private static final int USERS = 12;

    @TempDir
    private Path directory;

    private LoneBroker broker;
    private Pool pool = Pool.getDefaultInstance();
    private long beforeTheUsers;

    @BeforeEach
    void twoHostsAndUsersSpreadOverThem() throws Exception {
        broker = LoneBroker.startServing(directory);
        pool = PoolServiceGrpc.newBlockingStub(broker.api())
                .createPool(CreatePoolRequest.newBuilder()
                        .setPoolId("office")
                        .setPool(Pool.newBuilder().setMethod(BalancingMethod.BALANCING_METHOD_LEAST_SESSIONS))
                        .build())
                .getPool();
        beforeTheUsers = ResourceServiceGrpc.newBlockingStub(broker.api())
                .createResource(CreateResourceRequest.newBuilder()
                        .setResourceId("desk")
                        .setResource(Resource.newBuilder()
                                .setKind(Resource.Kind.KIND_DESKTOP)
                                .addPools("pools/office"))
                        .build())
                .getHeader()
                .getRevision();
        broker.register("h1", "office");
        broker.register("h2", "office");
        for (int user = 0; user < USERS; user++) {
            SessionServiceGrpc.newBlockingStub(broker.api())
                    .assignSession(AssignSessionRequest.newBuilder()
                            .setUser("u" + user)
                            .setResource("resources/desk")
                            .build());
        }
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void leadsToTheSameStateWhereNothingElseIsSupposed() {
        ReplayResponse whole = replay(ReplayRequest.newBuilder().setFromRevision(1));

        assertThat(whole.getSame()).isTrue();
        assertThat(whole.hasStateAgrees()).isTrue();
        assertThat(whole.getStateAgrees()).isTrue();
        assertThat(whole.getAssignments()).isEqualTo(USERS);
        assertThat(whole.getDifferent()).isZero();
        assertThat(whole.getHostsList())
                .extracting(ReplayResponse.HostCount::getRecorded)
                .containsExactly(USERS / 2, USERS / 2);
    }

    @Test
    void findsNothingElseUnderThePolicyThatThereWas() {
        ReplayResponse same = replay(
                ReplayRequest.newBuilder().setFromRevision(beforeTheUsers + 1).addPools(pool));

        assertThat(same.getSame()).isTrue();
        assertThat(same.getAssignments()).isEqualTo(USERS);
    }

    @Test
    void tellsWhereUsersWouldHaveGoneUnderAnotherPolicy() {
        Pool other = pool.toBuilder()
                .setMethod(BalancingMethod.BALANCING_METHOD_DEPTH_FIRST)
                .build();

        ReplayResponse otherwise = replay(
                ReplayRequest.newBuilder().setFromRevision(beforeTheUsers + 1).addPools(other));

        assertThat(otherwise.getSame()).isFalse();
        assertThat(otherwise.getStateAgrees()).as("the log itself is the same").isTrue();
        assertThat(otherwise.getDifferent()).isEqualTo(USERS / 2);
        assertThat(otherwise.getDifferences(0).getRecorded().getHost()).isEqualTo("hosts/h2");
        assertThat(otherwise.getDifferences(0).getSupposed().getHost()).isEqualTo("hosts/h1");
        assertThat(otherwise.getHosts(0).getSupposed()).isEqualTo(USERS);
    }

    @Test
    void tellsWhoWouldHaveBeenRefused() {
        Pool smaller = pool.toBuilder().setMaxSessionsPerHost(2).build();

        ReplayResponse refused = replay(
                ReplayRequest.newBuilder().setFromRevision(beforeTheUsers + 1).addPools(smaller));

        assertThat(refused.getRefusedInstead()).isEqualTo(USERS - 4);
        assertThat(refused.getDifferences(0).getSupposed().getRefusal()).isEqualTo("NO_SEAT");
    }

    @Test
    void refusesRevisionsThatAreNotThere() {
        assertThatThrownBy(() -> replay(ReplayRequest.newBuilder().setFromRevision(1_000_000)))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("from_revision");
        assertThatThrownBy(() ->
                        replay(ReplayRequest.newBuilder().setFromRevision(1).setToRevision(1_000_000)))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("to_revision");
        assertThatThrownBy(() -> replay(ReplayRequest.newBuilder()))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("from_revision");
    }

    @Test
    void refusesAPolicyForAPoolThatNeverWas() {
        Pool misspelt = pool.toBuilder().setName("pools/offcie").build();

        assertThatThrownBy(() -> replay(ReplayRequest.newBuilder()
                        .setFromRevision(beforeTheUsers + 1)
                        .addPools(pool)
                        .addPools(misspelt)))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("pools.name");
    }

    /** Both kinds stand in what 'usher pool list' wrote at some time. */
    @Test
    void takesPoliciesForPoolsThatCameLaterOrAreGone() {
        PoolServiceGrpc.PoolServiceBlockingStub pools = PoolServiceGrpc.newBlockingStub(broker.api());
        Pool gone = pools.createPool(
                        CreatePoolRequest.newBuilder().setPoolId("gone").build())
                .getPool();
        long meanwhile = pools.deletePool(
                        DeletePoolRequest.newBuilder().setName(gone.getName()).build())
                .getHeader()
                .getRevision();
        Pool later = pools.createPool(
                        CreatePoolRequest.newBuilder().setPoolId("later").build())
                .getPool();

        ReplayResponse same = replay(ReplayRequest.newBuilder()
                .setFromRevision(meanwhile)
                .setToRevision(meanwhile)
                .addPools(gone)
                .addPools(later));

        assertThat(same.getSame()).isTrue();
    }

    private ReplayResponse replay(ReplayRequest.Builder request) {
        return ReplayServiceGrpc.newBlockingStub(broker.api()).replay(request.build());
    }
}
