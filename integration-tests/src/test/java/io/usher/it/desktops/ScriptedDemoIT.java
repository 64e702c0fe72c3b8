package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.browser.BrowserScript;
import io.usher.it.cluster.OsProcess;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the demo with real desktops. Its name sorts last, so it starts when the first of the other labs is done. */
@Stories
@Tag("desktops")
class ScriptedDemoIT {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Pattern INVITATION = Pattern.compile("open +(\\S+)\\s+user +(\\S+)\\s+password +(\\S+)");

    @Test
    void passesItsOwnChecksAndServesAVisitor(Workspace workspace) throws IOException {
        Path log = workspace.folder().resolve("demo.log");
        Path keyboard = workspace.folder().resolve("keyboard");
        LabCommand.run(List.of("mkfifo", keyboard.toString()));
        String script = InstalledMachines.SOURCE_TREE + "/scripts/demo";
        OsProcess demo = OsProcess.start(
                "demo",
                List.of("sh", "-c", "SKIP_BUILD=1 exec \"$0\" --desktops --stay <>\"$1\"", script, keyboard.toString()),
                log);
        workspace.<AutoCloseable>keep(demo::kill);
        await().atMost(LIMIT)
                .until(() -> !demo.isAlive() || Files.readString(log).contains("Press Enter"));
        assertThat(log).content().contains("all checks passed");

        Matcher invitation = INVITATION.matcher(Files.readString(log));
        assertThat(invitation.find()).isTrue();
        BrowserScript.run(
                workspace.folder(), "demo-desktop.mjs", invitation.group(1), invitation.group(2), invitation.group(3));

        Files.writeString(keyboard, "\n");
        assertThat(demo.awaitEnd(LIMIT)).isZero();
    }
}
