package io.usher.node.broker;

import static org.awaitility.Awaitility.await;

import io.usher.node.broker.FoundedSite.Start;
import io.usher.node.config.Address;
import io.usher.node.replication.raft.SlowLine;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.PromoteBrokerRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A firewall drops what comes to the peer port of the primary, while Raft and its own calls go on working. */
class UnreachablePrimaryTest {

    @TempDir
    private Path folder;

    @Test
    void handsOverSoThatCallsThroughEveryBrokerWork() throws Exception {
        try (FoundedSite site = FoundedSite.withLongTimeouts(folder);
                SlowLine firewall = new SlowLine(site.at("b1").peer().toString(), Integer.MAX_VALUE)) {
            site.putBehind("b1", Address.parse(firewall.address()));
            List<Start> brokers = site.found("b1", "b2", "b3");
            soon().until(() -> promote(brokers.get(0)));

            firewall.dropAll();

            soon().until(() -> brokers.get(0).status().getRole() == BrokerStatus.Role.ROLE_SECONDARY);
            for (Start broker : brokers) {
                soon().until(() -> broker.acknowledge("pool").isPresent());
            }
        }
    }

    private static boolean promote(Start broker) {
        PromoteBrokerRequest request = PromoteBrokerRequest.newBuilder()
                .setName("brokers/" + broker.id())
                .build();
        return broker.call(api ->
                BrokerServiceGrpc.newBlockingStub(api).promoteBroker(request).hasBroker());
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(90)).ignoreExceptions();
    }
}
