package io.usher.node.gateway.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.config.option.Loaded;
import io.usher.node.config.option.MachineChecks;
import io.usher.node.config.option.Sources;
import io.usher.node.files.SecretSource;
import io.usher.node.tls.TrustSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExporterConfigTest {

    @TempDir
    private Path folder;

    @Test
    void theDefaultsOfTheSampleNeedNothing() throws IOException {
        assertThat(load("windows-exporter: {port: 9182, user: usher}").config().agentless())
                .isEmpty();
    }

    @Test
    void needsAgentlessHostsAndACa() {
        assertThatThrownBy(() -> load("windows-exporter: {pools: [windows]}"))
                .hasMessageContainingAll("needs agentless-hosts.listen", "needs windows-exporter.ca");
        assertThatThrownBy(() -> load("windows-exporter: {ca: missing.crt}"))
                .hasMessageContainingAll("needs windows-exporter.pools", "a file that can be read");
    }

    @Test
    void configCheckReadsItsFiles() throws IOException {
        Path file = Files.writeString(folder.resolve("text"), "two\nlines\n");
        Loaded<GatewayConfig> loaded = load("""
                agentless-hosts: {listen: '127.0.0.1:3391'}
                windows-exporter: {pools: [windows], ca: %s, password-file: %s}
                """.formatted(file, file));

        assertThat(loaded.config().agentless().orElseThrow().exporter())
                .contains(new ExporterConfig(
                        List.of("windows"),
                        9182,
                        new TrustSource.InFile(file),
                        "usher",
                        Optional.of(new SecretSource.InFile(file))));
        assertThatThrownBy(() ->
                        MachineChecks.require(new GatewayConfiguration(), List.of(loaded.settings()), Instant.now()))
                .hasMessageContainingAll("windows-exporter.ca: ", "windows-exporter.password-file: expected one line");
    }

    private Loaded<GatewayConfig> load(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("gateway.yaml"), "ports: ['127.0.0.1:3389=office']\n" + yaml);
        return new GatewayConfiguration().load(new Sources(Optional.of(file), Map.of(), Map.of()));
    }
}
