package io.usher.node.gateway.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How a gateway reads windows_exporter on agentless hosts.
 *
 * @param pools IDs of the pools whose hosts run it
 * @param ca file of the CAs that issue its certificates
 * @param passwordFile password of the user; empty for no basic authentication
 */
public record ExporterConfig(List<String> pools, int port, Path ca, String user, Optional<Path> passwordFile) {
    public ExporterConfig {
        pools = List.copyOf(pools);
    }
}
