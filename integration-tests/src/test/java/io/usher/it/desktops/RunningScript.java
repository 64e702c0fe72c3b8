package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.cluster.OsProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A browser script or another program that runs while its story acts on the machines. */
record RunningScript(OsProcess process, Path log) implements AutoCloseable {

    void awaitOutput(String text) throws IOException {
        await(text + " in " + log)
                .atMost(LIMIT)
                .until(() -> !process.isAlive() || Files.readString(log).contains(text));
        assertThat(Files.readString(log)).contains(text);
    }

    /** Returns its output. */
    String awaitSuccess() throws IOException {
        int status = process.awaitEnd(LIMIT.multipliedBy(3));
        String output = Files.readString(log);
        assertThat(status).as(output).isZero();
        return output;
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            process.kill();
        }
    }
}
