package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.WatchHostsRequest;
import io.usher.proto.v1.WatchHostsResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a real broker tells monitoring. */
class MonitoringTest {

    @TempDir
    private Path directory;

    private LoneBroker broker;

    @BeforeEach
    void aPoolWithTwoHosts() throws Exception {
        broker = LoneBroker.startServing(directory);
        Pool settings = Pool.newBuilder().setMaxSessionsPerHost(3).build();
        PoolServiceGrpc.newBlockingStub(broker.api())
                .createPool(CreatePoolRequest.newBuilder()
                        .setPoolId("office")
                        .setPool(settings)
                        .build());
        broker.register("h1", "office");
        broker.register("h2", "office");
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void tellsHowFullEachPoolIs() throws Exception {
        assertThat(metrics()).contains("usher_pool_sessions{pool=\"office\"} 0.0");

        assign("ann");

        assertThat(metrics())
                .contains("usher_pool_hosts_up{pool=\"office\"} 2.0")
                .contains("usher_pool_hosts_unhealthy{pool=\"office\"} 0.0")
                .contains("usher_pool_hosts_lost{pool=\"office\"} 0.0")
                .contains("usher_pool_seats{pool=\"office\"} 6.0")
                .contains("usher_pool_seats_free{pool=\"office\"} 5.0")
                .contains("usher_pool_sessions{pool=\"office\"} 1.0")
                .contains("usher_pool_sessions_pending{pool=\"office\"} 1.0")
                .contains("usher_pool_waiting{pool=\"office\"} 0.0");
    }

    @Test
    void tellsWhoLeadsAndWhereTheLogIs() throws Exception {
        assertThat(metrics())
                .contains("usher_broker{broker=\"b1\",site=\"test\",version=")
                .contains("usher_is_primary 1.0")
                .contains("usher_has_primary 1.0")
                .contains("usher_answers_dropped_early_total 0.0")
                .containsPattern("usher_raft_committed_index [1-9]")
                .containsPattern("usher_raft_log_sync_duration_seconds_count [1-9]")
                .containsPattern("usher_storage_free_bytes [1-9]");
    }

    @Test
    void countsCallsByHowTheyEndedHoweverTheyCame() throws Exception {
        String method = "usher.v1.PoolService/CreatePool";
        assertThat(broker.call(method, "{\"poolId\": \"office\"}").statusCode()).isEqualTo(409);
        assertThat(broker.call(method, "{\"pool\": 7}").statusCode()).isEqualTo(400);
        assertThatThrownBy(() -> PoolServiceGrpc.newBlockingStub(broker.api())
                        .createPool(CreatePoolRequest.newBuilder()
                                .setPoolId("office")
                                .build()))
                .hasMessageContaining("ALREADY_EXISTS");

        String calls = "usher_api_call_duration_seconds_count{method=\"CreatePool\",outcome=\"%s\","
                + "service=\"usher.v1.PoolService\"} %s\n";
        await().untilAsserted(() -> assertThat(metrics())
                .contains(calls.formatted("ok", 1))
                .contains(calls.formatted("already_exists", 2))
                .contains(calls.formatted("invalid_argument", 1)));
    }

    @Test
    void countsStreamsApartFromCallsSinceTheyLastForHours() throws Exception {
        Iterator<WatchHostsResponse> hosts = HostServiceGrpc.newBlockingStub(broker.api())
                .withDeadlineAfter(2, TimeUnit.SECONDS)
                .watchHosts(WatchHostsRequest.getDefaultInstance());
        assertThatThrownBy(() -> hosts.forEachRemaining(host -> {})).hasMessageContaining("DEADLINE_EXCEEDED");

        await().untilAsserted(() -> assertThat(metrics())
                .containsPattern("usher_api_streams_ended_total\\{method=\"WatchHosts\",outcome=\"[a-z_]+\","
                        + "service=\"usher.v1.HostService\"} 1.0")
                .doesNotContain("usher_api_call_duration_seconds_count{method=\"WatchHosts\""));
    }

    @Test
    void countsCommandsByWhatBecameOfThem() throws Exception {
        assertThatThrownBy(() -> PoolServiceGrpc.newBlockingStub(broker.api())
                        .createPool(CreatePoolRequest.newBuilder()
                                .setPoolId("office")
                                .build()))
                .hasMessageContaining("ALREADY_EXISTS");

        await().untilAsserted(() -> assertThat(metrics())
                .contains("usher_command_duration_seconds_count{command=\"CreatePool\",outcome=\"done\"} 1")
                .contains("usher_command_duration_seconds_count{command=\"CreatePool\",outcome=\"refused\"} 1")
                .contains("usher_command_duration_seconds_count{command=\"RegisterHost\",outcome=\"done\"} 2"));
    }

    @Test
    void isAliveAndReadyOnceItServes() throws Exception {
        assertThat(broker.monitoring("/livez").statusCode()).isEqualTo(200);
        await().until(() -> broker.monitoring("/readyz").statusCode() == 200);
        assertThat(broker.monitoring("/metric").statusCode()).isEqualTo(404);
        assertThat(broker.monitoring("/metric").body()).contains("/metrics");
    }

    private String metrics() throws Exception {
        return broker.monitoring("/metrics").body();
    }

    private void assign(String user) {
        ResourceServiceGrpc.newBlockingStub(broker.api())
                .createResource(CreateResourceRequest.newBuilder()
                        .setResourceId("desk")
                        .setResource(Resource.newBuilder()
                                .setKind(Resource.Kind.KIND_DESKTOP)
                                .addPools("pools/office"))
                        .build());
        assertThat(SessionServiceGrpc.newBlockingStub(broker.api())
                        .assignSession(AssignSessionRequest.newBuilder()
                                .setUser(user)
                                .setResource("resources/desk")
                                .build())
                        .hasAssignment())
                .isTrue();
    }
}
