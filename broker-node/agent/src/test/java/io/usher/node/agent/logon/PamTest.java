package io.usher.node.agent.logon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.usher.node.agent.logon.Passwords.Accepted;
import io.usher.node.agent.logon.Passwords.Expired;
import io.usher.node.agent.logon.Passwords.Refused;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Real PAM, with rules in a temporary folder and a module whose behavior depends on the account. */
@EnabledOnOs(OS.LINUX)
class PamTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String PASSWORD = "correct hörse";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeRules() throws IOException {
        Path module = Files.writeString(folder.resolve("module"), """
                case $PAM_USER in
                  crash) kill -SEGV $PPID ;;
                  hang) echo $$ >"$0.pid" && exec sleep 600 ;;
                  *) [ "$PAM_TYPE" = account ] || [ "$(tr -d '\\0')" = '%s' ] ;;
                esac
                """.formatted(PASSWORD));
        Files.writeString(folder.resolve("test"), """
                auth required pam_exec.so quiet expose_authtok /bin/sh %1$s
                account requisite pam_succeed_if.so quiet user != barred
                account required pam_exec.so quiet /bin/sh %1$s
                """.formatted(module));
    }

    @Test
    void acceptsOnlyTheRightPasswordOfAnAccountThatMayLogOn() throws IOException {
        Pam pam = pam(LIMIT);

        assertThat(pam.check("vera", PASSWORD, "")).isEqualTo(new Accepted("vera"));
        assertThat(pam.check("vera", "wrong", "")).isEqualTo(new Refused());
        assertThat(pam.check("vera", "", "")).isEqualTo(new Refused());
        assertThat(pam.check("barred", PASSWORD, "")).isEqualTo(new Refused());
        assertThat(pam.denies("vera")).isFalse();
        assertThat(pam.denies("barred")).isTrue();
    }

    @Test
    void changesOnlyAPasswordThatIsRightAndHasExpired() throws IOException {
        Pam pam = pam(LIMIT);
        assertThat(pam.check("vera", PASSWORD, "new")).isEqualTo(new Expired("The current password has not expired."));
        Files.writeString(folder.resolve("test"), """
                auth required pam_exec.so quiet expose_authtok /bin/sh %s
                account required pam_debug.so acct=new_authtok_reqd
                password requisite pam_succeed_if.so quiet user != unlucky
                password required pam_permit.so
                """.formatted(folder.resolve("module")));

        assertThat(pam.check("vera", PASSWORD, "")).isEqualTo(new Expired(""));
        assertThat(pam.check("vera", "wrong", "")).isEqualTo(new Refused());
        assertThat(pam.check("vera", "wrong", "new")).isEqualTo(new Refused());
        assertThat(pam.check("unlucky", PASSWORD, "new")).isEqualTo(new Expired("Authentication failure"));
        assertThat(pam.check("vera", PASSWORD, "new")).isEqualTo(new Accepted("vera"));
    }

    @Test
    void aModuleThatCrashesCostsOneAttempt() throws IOException {
        Pam pam = pam(LIMIT);

        assertThat(pam.check("crash", PASSWORD, "")).isEqualTo(new Refused());
        assertThatIOException().isThrownBy(() -> pam.denies("crash"));
        assertThat(pam.check("vera", PASSWORD, "")).isEqualTo(new Accepted("vera"));
    }

    @Test
    void aModuleThatHangsIsEndedWithItsChildren() throws IOException {
        Path pid = folder.resolve("module.pid");

        // On a busy machine the time may be over before the module has started.
        await().atMost(LIMIT)
                .until(() ->
                        pam(Duration.ofSeconds(1)).check("hang", PASSWORD, "") instanceof Refused && Files.exists(pid));

        long child = Long.parseLong(Files.readString(pid).strip());
        // Where no init process collects it, it stays without a program.
        await().atMost(LIMIT)
                .until(() -> ProcessHandle.of(child)
                        .flatMap(process -> process.info().command())
                        .isEmpty());
    }

    private Pam pam(Duration timeLimit) {
        return new Pam("test", Optional.of(folder), timeLimit);
    }
}
