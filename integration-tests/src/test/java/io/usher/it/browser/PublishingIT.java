package io.usher.it.browser;

import static io.usher.it.cluster.TestCluster.aCluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.it.AgentProcess;
import io.usher.it.cluster.CommandResult;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Publishes applications that are really installed on this machine, with the command line and in Chromium. */
@Stories
class PublishingIT {
    private static final Path MOUSEPAD_ICON = Path.of("/usr/share/icons/hicolor/128x128/apps/org.xfce.mousepad.png");

    private final Workspace site;

    private final String listen = "127.0.0.1:" + FreePorts.next(1);

    PublishingIT(Workspace site) {
        this.site = site;
    }

    @BeforeAll
    static void needsABrowserAndApplications() {
        BrowserScript.assumeTools();
        for (String application : List.of("org.xfce.mousepad", "galculator")) {
            assumeTrue(
                    Files.exists(Path.of("/usr/share/applications", application + ".desktop")),
                    "needs " + application + "; scripts/test --full installs it");
        }
    }

    @Test
    void oneChoiceGivesTheNameCommandAndIconAndAHostThatLacksItIsNamed() throws IOException {
        TestCluster cluster = site.start(aCluster().withBrokers(1).with("http.listen", listen));
        assertThat(usher(cluster, "pool", "create", "office").status()).isZero();
        site.keep(AgentProcess.ofThisMachine(cluster, site.folder(), "h1", "/usr/share"));
        site.keep(AgentProcess.ofThisMachine(cluster, site.folder(), "h2", overrides() + ":/usr/share"));
        Waiting.until(
                "both hosts answer",
                Duration.ofMinutes(2),
                () -> usher(cluster, "pool", "applications", "office")
                        .output()
                        .matches("(?s).*\ngalculator +Galculator +h2\n.*"));

        CommandResult created =
                usher(cluster, "resource", "create", "editor", "--pool=office", "--application=Mousepad", "-o", "json");
        CommandResult partial =
                usher(cluster, "resource", "create", "calc", "--pool=office", "--application=galculator");

        assertThat(created.output())
                .contains("\"displayName\": \"Mousepad\"", "\"commandLine\": \"mousepad\"")
                .contains(Base64.getEncoder().withoutPadding().encodeToString(Files.readAllBytes(MOUSEPAD_ICON)));
        assertThat(created.output()).doesNotContain("is not installed on");
        assertThat(partial.status()).isZero();
        assertThat(partial.output()).contains("warning: \"galculator\" is not installed on host h2.");

        Path screenshots = Files.createDirectories(Path.of("target", "screenshots", "publishing"))
                .toAbsolutePath();
        BrowserScript.run(site.folder(), "publish.mjs", "http://" + listen + "/", screenshots.toString());
    }

    /** Returns a data directory that removes Galculator and adds an application with markup in its name. */
    private Path overrides() throws IOException {
        Path data = site.folder().resolve("share");
        Path applications = Files.createDirectories(data.resolve("applications"));
        Files.writeString(applications.resolve("galculator.desktop"), "[Desktop Entry]\nHidden=true\n");
        Files.writeString(
                applications.resolve("notes.desktop"),
                "[Desktop Entry]\nType=Application\nName=<img src=x> Notes\nExec=mousepad\n");
        return data;
    }

    private static CommandResult usher(TestCluster cluster, String... arguments) {
        return cluster.run(cluster.brokers().get(0), arguments);
    }
}
