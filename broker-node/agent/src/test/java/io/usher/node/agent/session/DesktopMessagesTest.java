package io.usher.node.agent.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real show-message is tested on an X server, in session-helper/tests. */
class DesktopMessagesTest {
    @TempDir
    Path folder;

    @Test
    void passesTitleAndTextUnchangedAsTheUserWithATimeLimit() throws Exception {
        DesktopMessages messages = withProgram("""
                printf '%s\\n' "$RUN_AS" "$DISPLAY" "$#" "$1" "$(cat)" >"$0.out"
                tr '\\0' ' ' </proc/$PPID/cmdline >"$0.parent"
                """);

        messages.show("alice", 12, new UserMessage(" -Grüße \\n $HOME", "今晩 $(false) <b>%s</b>"));

        assertThat(Files.readAllLines(folder.resolve("show message.out")))
                .containsExactly("alice", ":12", "1", " -Grüße \\n $HOME", "今晩 $(false) <b>%s</b>");
        assertThat(Files.readString(folder.resolve("show message.parent"))).startsWith("timeout 3600 ");
    }

    @Test
    void reportsWhyAMessageCannotBeShown() throws Exception {
        DesktopMessages messages = withProgram("cat >/dev/null; echo 'install the package gxmessage' >&2; exit 1");

        assertThatThrownBy(() -> messages.show("alice", 12, new UserMessage("", "Grüße")))
                .isInstanceOf(SessionSourceException.class)
                .hasMessage("could not show the message (exit code 1): install the package gxmessage");
    }

    @Test
    void countsAWindowThatItsUserClosesAtOnceAsShown() throws Exception {
        DesktopMessages messages = withProgram("cat >/dev/null; exit 1");

        assertThatNoException().isThrownBy(() -> messages.show("alice", 12, new UserMessage("", "Hello")));
    }

    private DesktopMessages withProgram(String body) throws IOException {
        Path runuser = script("runuser", "export RUN_AS=\"$2\"; shift 3; exec \"$@\"");
        return new DesktopMessages(runuser.toString(), script("show message", body), Duration.ofSeconds(30));
    }

    private Path script(String name, String body) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + body + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
