package io.usher.node.agent.logon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PamSessionsTest {
    @ParameterizedTest
    @CsvSource({
        "session optional pam_sss.so, false, false",
        "#session optional pam_mkhomedir.so, false, false",
        "session optional pam_mkhomedir.so, true, false",
        "session optional /usr/lib64/security/pam_oddjob_mkhomedir.so umask=0077, true, false",
        "-session [success=ok default=ignore] pam_mount.so, true, true",
        "session include missing, true, true",
        "@include common-session, true, true"
    })
    void onlyKnownModulesRuleOutAHomeFolder(String line, boolean mayCreate, boolean ifSquashed, @TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve("xrdp-sesman"), "auth sufficient pam_exec.so x\n@include common-session\n");
        Files.writeString(folder.resolve("common-session"), "session [default=1] pam_permit.so\n" + line + "\n");

        assertThat(new PamSessions(folder, PamRule.SERVICE).mayCreateHome(true)).isEqualTo(mayCreate);
        assertThat(new PamSessions(folder, PamRule.SERVICE).mayCreateHome(false))
                .isEqualTo(ifSquashed);
    }
}
