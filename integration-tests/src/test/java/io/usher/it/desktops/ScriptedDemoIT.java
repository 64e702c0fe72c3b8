package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.OsProcess;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the demo with real desktops. Its name sorts last, so it starts when the first of the other labs is done. */
@Stories
@Tag("desktops")
class ScriptedDemoIT {

    @Test
    void passesItsOwnChecks(Workspace workspace) throws IOException {
        Path log = workspace.folder().resolve("demo.log");
        OsProcess demo = OsProcess.start(
                "demo",
                List.of("env", "SKIP_BUILD=1", InstalledMachines.SOURCE_TREE + "/scripts/demo", "--desktops"),
                log);
        workspace.<AutoCloseable>keep(demo::kill);

        int status = demo.awaitEnd(Duration.ofMinutes(10));

        assertThat(log).content().contains("all checks passed");
        assertThat(status).isZero();
    }
}
