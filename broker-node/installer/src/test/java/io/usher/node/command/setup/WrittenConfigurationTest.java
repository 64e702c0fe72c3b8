package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.cli.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A configuration belongs to the command that wrote it until a person changes it. */
class WrittenConfigurationTest {

    @TempDir
    private Path folder;

    @Test
    void isWrittenOnceAndReadableForTheService() throws IOException {
        WrittenConfiguration step = of("site: {id: bremen}\n");

        step.check();
        assertThat(step.isDone()).isFalse();
        step.run();

        assertThat(step.isDone()).isTrue();
        assertThat(Files.readString(file()))
                .startsWith("# Written by 'usher site create'")
                .endsWith("{id: bremen}\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-r--r--");
    }

    @Test
    void isReplacedAfterAMistakeWhileNobodyHasChangedIt() throws IOException {
        of("site: {id: bremne}\n").run();
        WrittenConfiguration corrected = of("site: {id: bremen}\n");

        corrected.check();
        assertThat(corrected.isDone()).isFalse();
        corrected.run();

        assertThat(Files.readString(file())).contains("bremen").doesNotContain("bremne");
    }

    @Test
    void isDoneIfAnEarlierReleaseWroteOtherComments() {
        of("# Old.\nsite:\n  # Old.\n  id: bremen\n").run();

        assertThat(of("# New.\n# Longer.\nsite:\n  id: bremen\n").isDone()).isTrue();
    }

    @Test
    void isKeptOnceAPersonHasChangedIt() throws IOException {
        WrittenConfiguration step = of("site: {id: bremen}\n");
        step.run();
        Files.writeString(file(), Files.readString(file()) + "http: {listen: '127.0.0.1:7490'}\n");

        assertThatThrownBy(step::check)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("written or changed by hand");
    }

    @Test
    void isKeptIfAPersonWroteIt() throws IOException {
        Files.createDirectories(file().getParent());
        Files.writeString(file(), "site: {id: head-office}\n");

        assertThatThrownBy(of("site: {id: bremen}\n")::check)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining(file() + " was not overwritten");
    }

    private Path file() {
        return folder.resolve("usher/broker.yaml");
    }

    private WrittenConfiguration of(String text) {
        return new WrittenConfiguration(file(), "usher site create", text);
    }
}
