package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.agent.logon.PamRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the rule for one-time passwords comes into xrdp's PAM file, and out of it. */
class XrdpPamFileTest {
    private static final String OTHERS = "auth required pam_env.so readenv=1\n@include common-auth\n";
    private static final String BEFORE = "#%PAM-1.0\n" + OTHERS;
    private static final String RULE =
            "auth sufficient pam_exec.so quiet expose_authtok /usr/lib/usher/lib/check-one-time-password";

    @TempDir
    private Path root;

    private Path file;

    @BeforeEach
    void installXrdp() throws IOException {
        file = Files.writeString(
                Files.createDirectories(root.resolve("etc/pam.d")).resolve("xrdp-sesman"), BEFORE);
    }

    @Test
    void comesFirstAndOnceAlsoAfterTheInstallationHasMoved() {
        in("/opt/my usher").addRule().run();
        assertThat(file).content().contains(" [/opt/my usher/lib/check-one-time-password]\n");

        SetupStep step = in("/usr/lib/usher").addRule();
        assertThat(step.isDone()).isFalse();
        assertThat(step.details()).containsExactly(RULE);
        step.run();

        assertThat(file).hasContent("#%PAM-1.0\n" + RULE + "\n" + OTHERS);
        assertThat(step.isDone()).isTrue();
    }

    @Test
    void leavesTheFileAsItWas() {
        in("/usr/lib/usher").addRule().run();

        SetupStep step = in("/opt/usher").removeRule();
        assertThat(step.isDone()).isFalse();
        step.run();

        assertThat(file).content().isEqualTo(BEFORE);
        assertThat(step.isDone()).isTrue();
    }

    @Test
    void makesNoFileThatWouldHideTheRulesOfTheDistribution() throws IOException {
        Files.delete(file);

        assertThat(in("/usr/lib/usher").addRule().isDone()).isTrue();
        assertThat(in("/usr/lib/usher").addRule().what()).contains("does not exist");
    }

    private XrdpPamFile in(String installation) {
        return new XrdpPamFile(new MachineFolders(root), Path.of(installation, "lib", PamRule.PROGRAM));
    }
}
