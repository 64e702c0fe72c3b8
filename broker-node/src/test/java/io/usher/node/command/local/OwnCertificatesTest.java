package io.usher.node.command.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.usher.node.broker.config.ServerConfig;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.config.Address;
import io.usher.node.config.ClientTls;
import io.usher.node.config.TlsFiles;
import io.usher.node.config.option.ConfigurationException;
import io.usher.node.config.option.Sources;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.GatewayConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One directory stands for the files that are named one by one otherwise. */
class OwnCertificatesTest {

    @TempDir
    private Path directory = Path.of("");

    private Path tls(String... files) throws IOException {
        Path tls = Files.createDirectory(directory.resolve("tls"));
        for (String file : files) {
            Files.createFile(tls.resolve(file));
        }
        return tls;
    }

    private Sources yaml(String text) throws IOException {
        return new Sources(Optional.of(Files.writeString(directory.resolve("usher.yaml"), text)), Map.of(), Map.of());
    }

    @Test
    void ofABrokerItStandsForSixFilesAndNotBesideThem() throws IOException {
        Path tls = tls("ca.crt", "brokers-ca.crt", "api.crt", "api.key", "peer.crt", "peer.key");
        String text = "broker: {id: b1}\nstorage: {directory: /data}\napi: {listen: '10.0.0.1:7400'}\ntls: {directory: "
                + tls + "}\n";
        ServerConfiguration configuration = new ServerConfiguration();

        ServerConfig config = configuration.load(yaml(text)).config();
        assertThat(config.api().tls()).contains(new TlsFiles(tls.resolve("api.crt"), tls.resolve("api.key")));
        assertThat(config.api().clientAuthorities()).contains(tls.resolve("ca.crt"));
        assertThat(config.group().tls().orElseThrow().authorities()).isEqualTo(tls.resolve("brokers-ca.crt"));
        Sources both = yaml(text + "api-tls: {certificate: " + tls.resolve("api.crt") + "}\n");
        assertThat(catchThrowableOfType(ConfigurationException.class, () -> configuration.load(both))
                        .complaints())
                .singleElement()
                .asString()
                .contains("api-tls.certificate: cannot be combined with tls.directory; remove one of the two");
    }

    @Test
    void ofAGatewayItStandsForThreeAndIsRenewed() throws IOException {
        Path tls = tls("ca.crt", "client.crt", "client.key");
        GatewayConfig config = new GatewayConfiguration()
                .load(yaml("ports: ['127.0.0.1:3389=office']\nbrokers: ['10.0.0.1:7400']\ntls: {directory: " + tls
                        + "}\n"))
                .config();

        assertThat(config.tls())
                .contains(new ClientTls(
                        new TlsFiles(tls.resolve("client.crt"), tls.resolve("client.key")),
                        tls.resolve("ca.crt"),
                        true));
        assertThat(config.brokers()).isEqualTo(List.of(new Address("10.0.0.1", 7400)));
    }
}
