package io.usher.node.gateway.portal.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.config.Address;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.wire.OwnHostsFile;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostConnectorTest {

    @Test
    void reachesAHostAtTheSecondAddressThatTheSystemGives(@TempDir Path folder) throws Exception {
        OwnHostsFile.run(Story.class, folder);
    }

    static final class Story {

        private Story() {}

        public static void main(String[] arguments) throws Exception {
            Vertx vertx = Vertx.vertx();
            try (ServerSocket host = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.3"))) {
                host.setSoTimeout(60_000);
                HostConnector connector =
                        new HostConnector(vertx, () -> CompletableFuture.completedFuture(WindowsDomain.NONE));
                OwnHostsFile.write("127.0.0.2 h1.test", "127.0.0.3 h1.test");

                var _ = connector.connect(new Destination(
                        List.of(new Address("unknown.test", 3389), new Address("h1.test", host.getLocalPort())),
                        "ticket",
                        HostVerifier.pinned(new byte[32]),
                        new LogonData("vera", "", "", 0),
                        ChannelRules.blocking(Set.of()),
                        Optional.empty()));

                try (Socket connection = host.accept()) {
                    assertThat(connection.getInputStream().read())
                            .as("version of TPKT")
                            .isEqualTo(3);
                }
            } finally {
                vertx.close().await();
            }
        }
    }
}
