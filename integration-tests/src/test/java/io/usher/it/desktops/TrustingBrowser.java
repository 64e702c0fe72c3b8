package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;

/** A browser that checks certificates, and trusts only the site's shared CA. It runs {@code failover.mjs}. */
final class TrustingBrowser {
    private final RunningScript script;
    private int steps;

    /** @param addressOfName where the name of the portal leads */
    TrustingBrowser(InstalledSite site, String addressOfName) throws IOException {
        // An earlier story may have replaced the CA a moment ago.
        await("all gateways have one CA")
                .atMost(LIMIT)
                .until(() -> site.brokers().stream()
                                .map(machine -> machine.type("cat " + FailoverMachines.SHARED_CA + " || hostname"))
                                .distinct()
                                .count()
                        == 1);
        script = site.startBrowser(
                "failover.mjs",
                site.brokers().get(0).file(FailoverMachines.SHARED_CA).toString(),
                addressOfName);
        site.afterStory(() -> {
            script.process().writeLine("");
            script.awaitSuccess();
        });
    }

    /** Signs in and opens a resource, in a window of that user's own. */
    void open(String portal, LabUser user, String title) throws IOException {
        run("open", portal, user.name(), user.password(), title);
    }

    /** Runs a step of the script in all windows, and returns its result. */
    String run(String... step) throws IOException {
        String marker = "step " + ++steps + ": ";
        script.process().writeLine(String.join("\t", step));
        script.awaitOutput(marker);
        return Files.readAllLines(script.log()).stream()
                .filter(line -> line.startsWith(marker))
                .findFirst()
                .orElseThrow()
                .substring(marker.length());
    }
}
