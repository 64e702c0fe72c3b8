package io.usher.node.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.broker.LoneBroker;
import io.usher.node.broker.config.ServerConfig;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ListBrokersRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker whose directory was prepared needs no flag for its first start. */
class FirstStartTest {

    @TempDir
    private Path folder;

    @Test
    void letsABrokerFoundItsSiteLikeAnyOtherStart() throws Exception {
        ServerConfig config = LoneBroker.config(folder, LoneBroker.freePorts(), false);

        FirstStart.prepare(config);
        // A command that was interrupted is repeated.
        FirstStart.prepare(config);

        try (LoneBroker broker = LoneBroker.startServing(config)) {
            assertThat(BrokerServiceGrpc.newBlockingStub(broker.api())
                            .listBrokers(ListBrokersRequest.getDefaultInstance())
                            .getBrokersList())
                    .hasSize(1);
        }
        FirstStart.prepare(config);
    }

    @Test
    void leavesTheDirectoryOfAnotherBrokerAlone() throws IOException {
        List<Integer> ports = LoneBroker.freePorts();
        ServerConfig config = LoneBroker.config(folder, ports, false);
        FirstStart.prepare(config);
        Path identity = config.storage().directory().resolve("identity");
        byte[] before = Files.readAllBytes(identity);

        ServerConfig other = new ServerConfig(
                "elsewhere",
                config.brokerId(),
                config.storage(),
                config.api(),
                config.security(),
                config.group(),
                config.election(),
                config.snapshots(),
                config.limits(),
                config.pingInterval(),
                config.monitoring(),
                config.notifications(),
                List.of(),
                config.logLevel());

        assertThatThrownBy(() -> FirstStart.prepare(other)).hasMessageContaining("found broker b1 of site test");
        assertThat(identity).hasBinaryContent(before);
    }
}
