package io.usher.node.gateway.directory;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that accepts connections and says nothing must not hold a sign-in for ever. */
class SilentServerTest {

    @ParameterizedTest
    @ValueSource(strings = {"ldaps", "ldap"})
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void isGivenUp(String scheme) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            URI server = URI.create(scheme + "://127.0.0.1:" + silent.getLocalPort());
            DirectorySettings settings = new DirectorySettings(
                    List.of(server),
                    Optional.empty(),
                    "dc=example",
                    new DirectorySettings.DirectBind("{user}@example"),
                    Optional.empty());
            try (Directory directory = new Directory(settings, Duration.ofMillis(200))) {
                assertThatThrownBy(() -> directory.check("vera", "right"))
                        .isInstanceOf(DirectoryException.class)
                        .hasMessage(server + " failed with 'timeout'");
            }
        }
    }
}
