package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.config.Address;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Through which broker a new one joins. */
class BrokerJoinCommandTest {

    @Test
    void anEmptiedMachineForgetsABrokerThatTheSiteHasLost(@TempDir Path root) throws IOException {
        MachineFolders folders = new MachineFolders(root);
        Address lost = new Address("127.0.0.1", 7400);
        List<Address> recovered = List.of(new Address("127.0.0.3", 7400));
        new FirstCertificates(folders, "bremen", "m2", List.of("127.0.0.2"), Instant.now()).run();
        String text =
                new ServiceText(folders).broker("bremen", "m2", new Address("127.0.0.2", 7400), Optional.of(lost));
        new WrittenConfiguration(folders.configuration(Service.BROKER), "usher broker join", text).run();

        assertThat(BrokerJoinCommand.joinedBefore(folders, List.of(lost))).isPresent();
        assertThat(BrokerJoinCommand.joinedBefore(folders, recovered)).isEmpty();

        Files.createFile(Files.createDirectories(folders.storage()).resolve("identity"));
        assertThat(BrokerJoinCommand.joinedBefore(folders, recovered)).isPresent();
    }

    @Test
    void passesOverABrokerThatIsDown() throws IOException {
        Address down = new Address("127.0.0.1", FreePorts.next(1));
        try (ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Address up = new Address("127.0.0.1", listening.getLocalPort());

            assertThat(BrokerJoinCommand.firstListening(List.of(down, up))).isEqualTo(up);
        }
    }
}
