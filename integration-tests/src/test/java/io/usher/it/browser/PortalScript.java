package io.usher.it.browser;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.usher.it.client.Endpoint;
import io.usher.it.cluster.Installation;
import io.usher.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Runs a story of the portal, and tells it what the test has set up: {@code site} in {@code portal-steps.mjs}. */
public final class PortalScript {

    private PortalScript() {}

    /** Returns what the script printed. Its pictures land in {@code target/pictures}. */
    public static String run(Path folder, String script, TestCluster cluster, Map<String, ?> more) throws IOException {
        Map<String, Object> site = new TreeMap<>(more);
        site.put("usher", Installation.ofThisBuild().home().resolve("bin/usher").toString());
        site.put("brokers", cluster.endpoints().stream().map(Endpoint::address).collect(Collectors.joining(",")));
        site.put(
                "pictures",
                Files.createDirectories(Path.of("target", "pictures").toAbsolutePath())
                        .toString());
        Path file = folder.resolve("site.json");
        try (CommandServer commands = new CommandServer(cluster.endpoints())) {
            site.put("commands", commands.url());
            new JsonMapper().writeValue(file.toFile(), site);
            return BrowserScript.run(folder, script, file.toString());
        }
    }
}
