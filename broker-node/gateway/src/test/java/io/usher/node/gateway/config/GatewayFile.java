package io.usher.node.gateway.config;

import io.usher.node.config.option.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Reads a way to sign in as a gateway does. */
public final class GatewayFile {
    private GatewayFile() {}

    public static PortalConfig portal(String signIn, Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("gateway.yaml"), "portal: {listen: '127.0.0.1:8443'}\nsign-in:\n" + signIn);
        return new GatewayConfiguration()
                .load(new Sources(Optional.of(file), Map.of(), Map.of()))
                .config()
                .portal()
                .orElseThrow();
    }
}
