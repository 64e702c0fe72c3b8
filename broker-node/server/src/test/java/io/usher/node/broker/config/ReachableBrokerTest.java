package io.usher.node.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.usher.node.config.Address;
import io.usher.node.config.option.ConfigText;
import io.usher.node.config.option.ConfigurationException;
import io.usher.node.config.option.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker listens where its configuration sends others. */
class ReachableBrokerTest {
    private static final String SECURE = """
            broker: {id: b1}
            storage: {directory: /data}
            api-tls: {certificate: pom.xml, key: pom.xml, client-ca: pom.xml}
            peer-tls: {certificate: pom.xml, key: pom.xml, ca: pom.xml}
            """;

    @TempDir
    private Path directory = Path.of("");

    private ServerConfig load(String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("usher.yaml"), yaml);
        return new ServerConfiguration()
                .load(new Sources(Optional.of(file), Map.of(), Map.of()))
                .config();
    }

    private List<String> complaints(String yaml) {
        ConfigurationException exception =
                catchThrowableOfType(ConfigurationException.class, () -> load(SECURE + yaml));
        assertThat(exception).as("expected complaints about\n%s", yaml).isNotNull();
        return exception.complaints().stream()
                .map(complaint -> complaint.replace(directory + "/", ""))
                .toList();
    }

    @Test
    void theSampleListensWhereItsPeersSay() throws IOException {
        String sample = ConfigText.sample(new ServerConfiguration());

        assertThat(load(sample + "peers: [b1=127.0.0.1:7500]\n").api().listen())
                .isEqualTo(new Address("127.0.0.1", 7500));
    }

    @Test
    void isRefusedWhereItListensForItselfAloneAndPeersSendOthersElsewhere() throws IOException {
        String hidden = "peers: [b1=10.0.0.1:7400]\napi: {listen: '127.0.0.1:7400'";

        assertThat(complaints(hidden + "}\n"))
                .containsExactly("usher.yaml:6: api.listen: only this machine reaches 127.0.0.1:7400, but peers"
                        + " names 10.0.0.1:7400 for this broker; remove api.listen, or set api.advertise to the"
                        + " address that forwards connections to it");
        assertThat(load(SECURE + hidden + ", advertise: 'proxy.example:7400'}\n")
                        .api()
                        .listen()
                        .isLoopback())
                .as("something on this machine passes connections on")
                .isTrue();
    }

    @Test
    void letsNobodyFromElsewhereCountAsAdministrator() throws IOException {
        Path file = Files.writeString(directory.resolve("open.yaml"), """
                site: {id: bremen}
                broker: {id: b1}
                storage: {directory: data}
                api: {listen: '127.0.0.1:7400', advertise: 'proxy.example:7400'}
                """);

        assertThatThrownBy(() -> new ServerConfiguration().load(new Sources(Optional.of(file), Map.of(), Map.of())))
                .hasMessageContaining("api.advertise: without TLS, every client that comes through proxy.example:7400");
    }

    @Test
    void cannotJoinASiteThatWouldLookForItAtItself() throws IOException {
        assertThat(complaints("join: 10.0.0.2:7400\n"))
                .containsExactly("usher.yaml:5: join: 10.0.0.2:7400 is not a loopback address and cannot reach this"
                        + " broker at 127.0.0.1:7400; set api.listen to an address of this machine that others reach");
        assertThat(load(SECURE + "join: 10.0.0.2:7400\napi: {listen: '10.0.0.1:7400'}\n")
                        .self()
                        .api())
                .isEqualTo(new Address("10.0.0.1", 7400));
    }
}
