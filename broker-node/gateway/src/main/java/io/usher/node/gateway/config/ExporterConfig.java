package io.usher.node.gateway.config;

import io.usher.node.files.SecretSource;
import io.usher.node.tls.TrustSource;
import java.util.List;
import java.util.Optional;

/**
 * How a gateway reads windows_exporter on agentless hosts.
 *
 * @param pools IDs of the pools whose hosts run it
 * @param ca the CAs that issue its certificates
 * @param password of the user; empty for no basic authentication
 */
public record ExporterConfig(
        List<String> pools, int port, TrustSource ca, String user, Optional<SecretSource> password) {
    public ExporterConfig {
        pools = List.copyOf(pools);
    }
}
