package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.pki.TlsDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** How machines get back into the site, and out of it. */
record RejoinChecks(SetUpSite site) {

    /** The host is up only once its agent has registered with a certificate that the site accepts. */
    void aHostComesBackAfterRevocation() throws Exception {
        site.usher("pool create spare");
        Machine host = site.machine("r1").installXrdp();
        TlsDirectory files = new TlsDirectory(host.root().resolve("var/lib/usher-agent"));
        try {
            host.setUp("host join " + token());
            Path configuration = host.root().resolve("etc/usher/agent.yaml");
            Files.writeString(configuration, "# by hand\n", StandardOpenOption.APPEND);
            String key = Files.readString(files.clientKey());
            site.usher("certificate revoke host r1 --yes");

            assertThat(host.usher("host join " + token() + " --root " + host.root()))
                    .contains("again as host r1", "The host is ready");
            assertThat(files.clientKey()).content().isNotEqualTo(key);
            assertThat(configuration).content().endsWith("# by hand\n");
            host.usher("host leave --yes --root " + host.root());
        } finally {
            host.kill();
        }
    }

    private String token() throws Exception {
        return site.usher("token create host --pool spare -o name").strip();
    }

    /** With m1 dead, the site needs both other brokers until m1 has been removed. */
    void aBrokerLeavesOnlyIfTheSiteCanDoWithoutIt() throws Exception {
        Machine broker = site.machine("m3");
        String leave = "broker leave --yes --root " + broker.root();
        assertThat(broker.attempt(leave).output()).contains("has not confirmed the removal");
        assertThat(broker.root().resolve("etc/usher/broker.yaml")).exists();

        site.usher("broker remove m1 --yes");

        assertThat(broker.usher(leave)).contains("no longer a broker");
        assertThat(broker.root().resolve("var/lib/usher")).doesNotExist();
        assertThat(site.usher("broker list -o name")).contains("m2").doesNotContain("m3");
    }
}
