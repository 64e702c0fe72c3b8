package io.usher.node.gateway.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.gateway.config.GatewayFile;
import io.usher.node.gateway.directory.DirectoryProbe;
import io.usher.node.gateway.directory.DirectorySettings;
import io.usher.node.gateway.directory.TestDirectory;
import io.usher.node.oidc.ProviderProbe;
import io.usher.node.oidc.TestProvider;
import io.usher.node.siteconfig.ProbeSteps;
import io.usher.node.siteconfig.ProbeSteps.Step;
import io.usher.node.web.OutboundProxy;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests before saving name the step that fails. */
class SignInProbesTest {
    private static final URI REDIRECT = URI.create("https://desk.example/oidc/callback");

    @TempDir
    private Path folder;

    @Test
    void ofADirectory() throws Exception {
        try (TestDirectory server = TestDirectory.start("127.0.0.1", folder)
                        .user("vera", "x")
                        .group("sales", "vera");
                TestDirectory foreign = TestDirectory.start("127.0.0.1", folder)) {
            URI good = server.address("ldaps");
            URI closed = URI.create("ldaps://127.0.0.1:" + FreePorts.next(1));

            ProbeSteps.Result result = probe(server.settings(closed, good), "CORP\\Vera");
            assertThat(failure(result)).contains("Connect to " + closed, "firewall");
            assertThat(result.user()).isEqualTo("vera");
            assertThat(result.groups()).containsExactly("sales");
            for (URI insecure : List.of(foreign.address("ldaps"), server.address("plain"))) {
                assertThat(failure(probe(server.settings(insecure), ""))).contains("Start TLS", "sign-in.directory.ca");
            }
            assertThat(failure(probe(server.settings(good), "*"))).contains("Find the user", "uid=*");

            Files.writeString(server.passwordFile(), "outdated");
            assertThat(failure(probe(server.settings(good, server.address("ldap")), "")))
                    .startsWith("Bind")
                    .doesNotContain("outdated");
        }
    }

    @Test
    void ofAProvider() throws Exception {
        try (TestProvider provider = TestProvider.start("127.0.0.1", folder)) {
            String yaml = provider.yaml();
            assertThat(probe(yaml).steps()).hasSize(5).noneMatch(Step::isFailed);
            assertThat(failure(probe(yaml.replaceAll(" +ca: .*\n", "")))).contains("discovery", "TLS failed");
            assertThat(failure(probe(yaml.replaceAll("issuer: .*", "$0/")))).startsWith("Compare the issuer");

            Files.writeString(provider.secretFile(), "outdated");
            assertThat(failure(probe(yaml))).contains("Authenticate the client", "invalid_client");
        }
    }

    private static ProbeSteps.Result probe(DirectorySettings settings, String user) throws IOException {
        ProbeSteps steps = new ProbeSteps();
        new DirectoryProbe(settings, user, steps).run();
        return steps.result();
    }

    private ProbeSteps.Result probe(String yaml) throws Exception {
        ProbeSteps steps = new ProbeSteps();
        new ProviderProbe(GatewayFile.portal(yaml, folder).oidc().orElseThrow(), OutboundProxy.DIRECT, REDIRECT, steps)
                .run();
        return steps.result();
    }

    private static String failure(ProbeSteps.Result result) {
        List<Step> failed = result.steps().stream().filter(Step::isFailed).toList();
        assertThat(failed).hasSize(1);
        return failed.get(0).title() + ": " + failed.get(0).detail();
    }
}
