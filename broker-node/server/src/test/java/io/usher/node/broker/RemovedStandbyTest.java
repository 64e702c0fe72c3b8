package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.proto.v1.AddBrokerRequest;
import io.usher.proto.v1.AddBrokerResponse;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.RemoveBrokerRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nobody tells a standby that was removed: it has to ask. */
class RemovedStandbyTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void endsSoon() throws Exception {
        ServerConfig first = LoneBroker.config(directory, LoneBroker.freePorts(), true);
        ManagedChannel channel = Grpc.newChannelBuilder(
                        first.api().listen().toString(), InsecureChannelCredentials.create())
                .build();
        BrokerServiceGrpc.BrokerServiceBlockingStub brokers = BrokerServiceGrpc.newBlockingStub(channel);
        AddBrokerRequest spare =
                AddBrokerRequest.newBuilder().setBrokerId("b2").setStandby(true).build();
        try (BrokerNode primary = BrokerNode.start(first);
                BrokerNode standby = BrokerNode.start(joiner(first))) {
            await().atMost(LIMIT).ignoreExceptions().until(() -> {
                AddBrokerResponse added = brokers.addBroker(spare);
                return added.getState() == AddBrokerResponse.State.STATE_STANDBY && added.hasBroker();
            });

            brokers.removeBroker(
                    RemoveBrokerRequest.newBuilder().setName("brokers/b2").build());

            assertThat(assertTimeoutPreemptively(LIMIT, standby::awaitExit)).isInstanceOf(BrokerExit.Over.class);
            assertThat(primary).isNotNull();
        } finally {
            channel.shutdownNow();
        }
    }

    /** To be asked for when the first one runs, which has its ports then. */
    private ServerConfig joiner(ServerConfig first) throws IOException {
        // Brokers are taken to serve each other two ports above their API.
        Address site = new Address("127.0.0.1", first.self().peer().port() - 2);
        return LoneBroker.another(
                first,
                directory,
                self -> new ServerConfig.Group(List.of(self), Optional.empty(), Optional.of(site), Optional.empty()));
    }
}
