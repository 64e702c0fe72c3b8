package io.usher.it.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.usher.node.gateway.directory.Directory;
import io.usher.node.gateway.directory.ExpiredPasswordException;
import io.usher.node.gateway.directory.Person;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway's client for directories, against Samba. */
class ActiveDirectoryIT {
    private static final String INITIAL = "Welcome-2-Bremen";
    private static final String CHOSEN = "Größer-als-8";

    @TempDir
    private Path folder;

    @Test
    void aNewEmployeeReplacesTheInitialPassword() throws Exception {
        try (Samba samba = new Samba(folder);
                Directory directory = open(samba.yamlWithAccount());
                Directory withoutAccount = open(samba.yamlWithBindAs())) {
            samba.tool("user create vera " + INITIAL + " --must-change-at-next-login");

            assertThat(directory.check("vera", "a guess", CHOSEN, name -> {})).isEmpty();
            assertThat(expiry(directory, "").isChangeable()).isTrue();
            assertThat(expiry(withoutAccount, CHOSEN).isChangeable()).isFalse();
            assertThat(expiry(directory, "abc").refusal()).contains("too short");

            assertThat(directory
                            .check("CORP\\Vera", INITIAL, CHOSEN, name -> {})
                            .map(Person::name))
                    .contains("vera");
            assertThat(withoutAccount.check("vera", CHOSEN).orElseThrow().groups())
                    .contains("Domain Users");
        }
    }

    private static ExpiredPasswordException expiry(Directory directory, String newPassword) {
        return catchThrowableOfType(
                ExpiredPasswordException.class, () -> directory.check("vera", INITIAL, newPassword, name -> {}));
    }

    private Directory open(String signIn) throws IOException {
        return new Directory(GatewayFile.portal(signIn, folder).directory().orElseThrow());
    }
}
