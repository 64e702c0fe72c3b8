package io.usher.node.broker;

import static org.awaitility.Awaitility.await;

import io.usher.node.broker.FoundedSite.Start;
import io.usher.proto.v1.Broker;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.GetBrokerRequest;
import io.usher.proto.v1.Lead;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GracefulStopTest {
    @Test
    void aPrimaryHandsOverBeforeItStops(@TempDir Path folder) throws Exception {
        try (FoundedSite site = FoundedSite.withLongTimeouts(folder)) {
            List<Start> brokers = new ArrayList<>(site.found("b1", "b2", "b3"));
            for (Start broker : brokers) {
                soon().until(() -> broker.acknowledge("pool").isPresent()
                        && !profile(broker, broker.id()).getVersion().isEmpty());
            }
            String id = brokers.get(0).status().getPrimary();
            Start primary = brokers.stream()
                    .filter(broker -> broker.id().equals(id))
                    .findFirst()
                    .orElseThrow();
            brokers.remove(primary);
            // A primary records its own term a moment after it has registered, and that clears earlier promotions.
            soon().until(() -> profile(primary, id).hasLead());

            primary.node().resign();
            primary.node().close();

            Start other = brokers.get(0);
            soon().until(() ->
                    profile(other, other.status().getPrimary()).getLead().getCause() == Lead.Cause.CAUSE_PROMOTION);
        }
    }

    private static Broker profile(Start asked, String id) {
        GetBrokerRequest request =
                GetBrokerRequest.newBuilder().setName("brokers/" + id).build();
        return asked.call(
                api -> BrokerServiceGrpc.newBlockingStub(api).getBroker(request).getBroker());
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(60)).ignoreExceptions();
    }
}
