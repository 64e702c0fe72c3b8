package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.broker.FoundedSite.Start;
import io.usher.proto.v1.AddBrokerRequest;
import io.usher.proto.v1.AddBrokerResponse;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.RemoveBrokerRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine is reinstalled at the address of a lost broker, and joins under a new id. */
class ReinstalledBrokerTest {

    @TempDir
    private Path folder;

    @Test
    void isNotTakenForTheLostBrokerAndReplacesIt() throws Exception {
        try (FoundedSite site = new FoundedSite(folder)) {
            List<Start> founders = site.found("b1", "b2", "b3");
            Start b1 = founders.get(0);
            soon().until(() -> b1.acknowledge("before").isPresent());
            founders.get(2).stop();

            site.moveTo("b4", "b3");
            Start b4 = site.join("b4", "b1");
            b4.awaitStart();

            soon().untilAsserted(() -> assertThat(b1.shown("b3").orElseThrow().getError())
                    .contains("broker b4 has its address", "usher broker remove b3"));
            soon().until(() -> b1.acknowledge("meanwhile").isPresent());
            assertThat(b4.status().getTerm())
                    .as("no call for b3 has reached its log")
                    .isZero();

            // The calls of 'usher broker replace b3 --with b4'.
            soon().until(() -> add(b1, "b4") == AddBrokerResponse.State.STATE_VOTING);
            soon().until(() -> remove(b1, "b3"));

            founders.get(1).stop();
            soon().until(() -> b4.acknowledge("with-its-vote").isPresent());
            assertThat(b4.shown("b3")).isEmpty();
        }
    }

    private static AddBrokerResponse.State add(Start broker, String id) {
        return broker.call(api -> BrokerServiceGrpc.newBlockingStub(api)
                .addBroker(AddBrokerRequest.newBuilder().setBrokerId(id).build())
                .getState());
    }

    private static boolean remove(Start broker, String id) {
        return broker.call(api -> BrokerServiceGrpc.newBlockingStub(api)
                .removeBroker(RemoveBrokerRequest.newBuilder()
                        .setName("brokers/" + id)
                        .build())
                .hasHeader());
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(90)).ignoreExceptions();
    }
}
