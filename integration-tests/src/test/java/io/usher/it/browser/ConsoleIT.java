package io.usher.it.browser;

import static io.usher.it.cluster.TestCluster.aCluster;

import io.usher.it.SiteExtension;
import io.usher.node.wire.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The console in Chromium, against a real broker. */
class ConsoleIT {

    @RegisterExtension
    private final SiteExtension site = new SiteExtension();

    @Test
    void showsTheSite() throws Exception {
        BrowserScript.assumeTools();
        String listen = "127.0.0.1:" + FreePorts.next(1);
        site.start(aCluster().withBrokers(1).with("http.listen", listen));

        BrowserScript.run(site.folder(), "console.mjs", "http://" + listen + "/");
    }
}
