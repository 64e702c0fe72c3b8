package io.usher.it.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.usher.it.browser.BrowserScript;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.node.gateway.config.GatewayFile;
import io.usher.node.gateway.directory.Directory;
import io.usher.node.gateway.directory.ExpiredPasswordException;
import io.usher.node.gateway.directory.Person;
import io.usher.node.nla.NlaClient;
import io.usher.node.nla.NlaException;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.pki.Authority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway's clients for directories and for Kerberos, against Samba. */
@Stories
class ActiveDirectoryIT {
    private static final String INITIAL = "Welcome-2-Bremen";
    private static final String CHOSEN = "Größer-als-8";

    private final Workspace site;

    ActiveDirectoryIT(Workspace site) {
        this.site = site;
    }

    @TempDir
    private Path folder;

    @Test
    void aNewEmployeeReplacesTheInitialPasswordAndOpensWindowsDesktops() throws Exception {
        BrowserScript.assumeTools();
        String controller;
        try (Samba samba = new Samba(folder);
                Directory directory = open(samba.yamlWithAccount());
                Directory withoutAccount = open(samba.yamlWithBindAs())) {
            samba.tool("user create vera " + INITIAL + " --must-change-at-next-login");

            assertThat(directory.check("vera", "a guess", CHOSEN, name -> {})).isEmpty();
            assertThat(catchThrowableOfType(NlaException.class, () -> mechanism(samba.address(), INITIAL))
                            .kind())
                    .isEqualTo(NlaException.Kind.PASSWORD_EXPIRED);
            assertThat(expiry(directory, "").isChangeable()).isTrue();
            assertThat(expiry(withoutAccount, CHOSEN).isChangeable()).isFalse();
            assertThat(expiry(directory, "abc").refusal()).contains("too short");

            assertThat(directory
                            .check("CORP\\Vera", INITIAL, CHOSEN, name -> {})
                            .map(Person::name))
                    .contains("vera");
            assertThat(withoutAccount.check("vera", CHOSEN).orElseThrow().groups())
                    .contains("Domain Users");

            assertThat(mechanism(samba.address(), CHOSEN)).startsWith("NTLM (the KDC has no ticket for TERMSRV/win1");
            checkRestrictions(samba, directory, withoutAccount);
            new WindowsStory(site, samba).tell(CHOSEN, "Noch-größer-9");
            controller = samba.address();
        }
        assertThat(mechanism(controller, CHOSEN)).startsWith("NTLM (no KDC was reached");
    }

    /** Leaves jürgen with a "Log On To" list. */
    private static void checkRestrictions(Samba samba, Directory directory, Directory withoutAccount) throws Exception {
        samba.addUser("jürgen", CHOSEN);
        samba.set("jürgen", "logonHours", "\0".repeat(21));
        assertThatThrownBy(() -> withoutAccount.check("jürgen", CHOSEN)).hasMessageContaining("logon hours");
        assertThat(withoutAccount.checkAgain("jürgen", CHOSEN)).isEmpty();
        samba.set("jürgen", "logonHours");

        samba.set("Protected Users", "member", Samba.dn("jürgen"));
        assertThatThrownBy(() -> directory.check("jürgen", CHOSEN)).hasMessageContaining("Protected Users");
        samba.set("Protected Users", "member");

        samba.set("jürgen", "userWorkstations", "PC1");
        assertThat(directory.check("jürgen", "a guess")).isEmpty();
    }

    /** Returns how vera would authenticate at a host that is not in the domain. */
    private static String mechanism(String controller, String password) throws NlaException {
        NlaClient client = new NlaClient(new WindowsDomain("corp.example", List.of(controller)));
        return client.prepare(
                        client.account("vera"),
                        password,
                        "win1",
                        Authority.newKeys().getPublic())
                .mechanism();
    }

    private static ExpiredPasswordException expiry(Directory directory, String newPassword) {
        return catchThrowableOfType(
                ExpiredPasswordException.class, () -> directory.check("vera", INITIAL, newPassword, name -> {}));
    }

    private Directory open(String signIn) throws IOException {
        return new Directory(GatewayFile.portal(signIn, folder).directory().orElseThrow());
    }
}
