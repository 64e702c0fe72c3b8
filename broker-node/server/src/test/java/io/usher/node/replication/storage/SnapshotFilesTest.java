package io.usher.node.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Broker;
import io.usher.core.command.CommandContext;
import io.usher.core.command.FoundSite;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.state.StateImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFilesTest {

    private static final SiteId SITE = new SiteId("main");

    @TempDir
    private Path folder;

    private SnapshotFiles files;

    @BeforeEach
    void begin() {
        files = new SnapshotFiles(folder, SITE);
    }

    /** As when release 0.1.0 was started by mistake: it cannot read the snapshots of later ones. */
    @Test
    void takesBackAWholeSnapshotThatWasSetAside() throws IOException {
        SnapshotFiles.SnapshotFile snapshot = files.write(1, 7, image());
        files.setAside(snapshot);
        assertThat(files.list()).isEmpty();

        files.takeBack();

        assertThat(files.list()).containsExactly(snapshot);
        assertThat(files.read(snapshot)).isEqualTo(image());
    }

    @Test
    void leavesDamagedOnesAside() throws IOException {
        SnapshotFiles.SnapshotFile snapshot = files.write(1, 7, image());
        byte[] bytes = Files.readAllBytes(snapshot.path());
        bytes[bytes.length / 2] ^= 1;
        Files.write(snapshot.path(), bytes);
        files.setAside(snapshot);

        files.takeBack();

        assertThat(files.list()).isEmpty();
        assertThat(folder.resolve("snapshot.1_7.damaged")).hasBinaryContent(bytes);
    }

    @Test
    void overwritesNoSnapshotWithOneThatWasSetAside() throws IOException {
        files.setAside(files.write(1, 7, image()));
        SnapshotFiles.SnapshotFile again = files.write(1, 7, image());

        files.takeBack();

        assertThat(files.list()).containsExactly(again);
        assertThat(folder.resolve("snapshot.1_7.damaged")).exists();
    }

    private static StateImage image() {
        Broker founded = Broker.empty();
        founded.apply(
                new CommandContext(new LogPosition(1, 0), new LogTime(1), Optional.empty()),
                new FoundSite(SITE, "Head office", SiteSettings.DEFAULTS));
        return founded.image();
    }
}
