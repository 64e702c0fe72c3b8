package io.usher.node.gateway.directory;

import static io.usher.node.gateway.directory.TestDirectory.BASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchEntry;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSimpleBindRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import io.usher.node.gateway.config.GatewayFile;
import io.usher.node.gateway.directory.DirectorySettings.DirectBind;
import io.usher.testing.TestCertificate;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A gateway checks passwords with a directory. */
class DirectoryTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    private Path folder;

    private final List<String> binds = new CopyOnWriteArrayList<>();
    private final InMemoryOperationInterceptor recording = new InMemoryOperationInterceptor() {
        @Override
        public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest bind) {
            binds.add(bind.getRequest().getBindDN());
        }
    };
    private TestDirectory server;

    @BeforeEach
    void start() throws Exception {
        server = new TestDirectory(HOST, TestCertificate.of(HOST, folder), recording).user("Vera", "right");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Optional<Person> check(String user, String password) throws Exception {
        return check(GatewayFile.portal(server.yaml(), folder).directory().orElseThrow(), user, password);
    }

    private static Optional<Person> check(DirectorySettings settings, String user, String password) throws Exception {
        try (Directory directory = new Directory(settings)) {
            return directory.check(user, password).map(found -> new Person(found.name(), "", found.groups()));
        }
    }

    @Test
    void knowsAPersonByEveryFormOfTheNameAndSpellsItItsOwnWay() throws Exception {
        for (String typed : List.of("vera", " VERA ", "CORP\\vera", "vera@corp.example")) {
            assertThat(check(typed, "right")).as(typed).contains(new Person("Vera", "", List.of()));
        }
        server.add(TestDirectory.person("otto"), "uid: boss", "uid: otto", "userPassword: right");
        assertThat(check("boss", "right")).map(Person::name).contains("otto");
    }

    @Test
    void aServerThatIsUnwillingToBindADisabledAccountHasRefusedIt() throws Exception {
        InMemoryOperationInterceptor unwilling = new InMemoryOperationInterceptor() {
            @Override
            public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest bind) throws LDAPException {
                if (bind.getRequest().getBindDN().startsWith("uid=")) {
                    throw new LDAPException(ResultCode.UNWILLING_TO_PERFORM, "Account inactivated.");
                }
            }
        };
        server.close();
        server = new TestDirectory(HOST, TestCertificate.of(HOST, folder), unwilling).user("vera", "right");

        assertThat(check("vera", "right")).isEmpty();
    }

    @Test
    void refusesWrongPasswordsAndTakesANameForNoFilter() throws Exception {
        assertThat(check("vera", "")).isEmpty();
        assertThat(check("vera", "\0")).isEmpty();
        assertThat(check("CORP\\", "right")).isEmpty();
        assertThat(binds).isEmpty();

        assertThat(check("vera", "wrong")).isEmpty();
        for (String typed : List.of("otto", "*", "v*", "vera)(uid=*")) {
            assertThat(check(typed, "right")).as(typed).isEmpty();
        }
    }

    @Test
    void looksAPersonUpAgainWithoutThePasswordAndFindsAClosedAccount() throws Exception {
        List<String> open = List.of(
                "userAccountControl: 512",
                "accountExpires: 9223372036854775807",
                "accountExpires: 0",
                "pwdAccountLockedTime: 20260101000000Z");
        List<String> closed = List.of(
                "userAccountControl: 514",
                "accountExpires: 132000000000000000",
                "nsAccountLock: TRUE",
                "pwdAccountLockedTime: 000001010000Z");
        try (Directory directory = new Directory(server.settings(server.address("ldaps")))) {
            for (String mark : Stream.concat(open.stream(), closed.stream()).toList()) {
                String name = mark.replace(": ", "-");
                server.add(TestDirectory.person(name), "uid: " + name, mark);
                assertThat(directory.checkAgain(name, "").isPresent()).as(mark).isEqualTo(open.contains(mark));
            }
            assertThat(directory.checkAgain("deleted", "right")).isEmpty();
        }
        assertThat(binds).containsOnly(TestDirectory.SEARCH_ACCOUNT);
    }

    @Test
    void withoutASearchAccountTriesThePasswordAgain() throws Exception {
        DirectorySettings.Access own = new DirectorySettings.DirectBind("uid={user}," + BASE);
        try (Directory directory = new Directory(server.settings(own, server.address("ldaps")))) {
            assertThat(directory.checkAgain("vera", "right")).map(Person::name).contains("Vera");
            assertThat(directory.checkAgain("vera", "the old one")).isEmpty();
        }
    }

    @Test
    void followsNestedGroupsOfEveryKindThroughACycle() throws Exception {
        server.group("sales", "Vera", "all")
                .group("staff", "sales")
                .group("all", "staff")
                .group("others", "otto");
        server.add("cn=unique," + BASE, "cn: unique", "uniqueMember: cn=staff," + BASE);
        server.add("cn=audio," + BASE, "objectClass: posixGroup", "cn: audio", "memberUid: Vera");
        server.add("cn=users," + BASE, "objectClass: posixGroup", "cn: users", "gidNumber: 100");
        server.add(TestDirectory.person("paul"), "uid: paul", "cn: Paul", "gidNumber: 100", "userPassword: right");

        assertThat(check("vera", "right").orElseThrow().groups())
                .containsExactly("all", "audio", "sales", "staff", "unique");
        assertThat(check("paul", "right").orElseThrow().groups()).containsExactly("users");
    }

    @Test
    void refusesAPersonRatherThanLoseGroups() throws Exception {
        for (int i = 0; i < 128; i++) {
            server.group("%0256d".formatted(i), "Vera");
        }
        assertThat(check("vera", "right").orElseThrow().groups()).hasSize(128);
        server.group("one more", "Vera");
        assertThatThrownBy(() -> check("vera", "right")).hasMessageContaining("more groups than brokers accept");

        server.user("otto", "right");
        for (int i = 0; i < 1025; i++) {
            server.group("g" + i, "otto");
        }
        assertThatThrownBy(() -> check("otto", "right")).hasMessageContaining("more groups than brokers accept");
    }

    @Test
    void bindsDirectlyOverStartTlsWithTheNameEscaped() throws Exception {
        server.user("Meier, Otto", "right").group("sales", "Meier, Otto");
        DirectorySettings direct = server.settings(new DirectBind("uid={user}," + BASE), server.address("ldap"));

        assertThat(check(direct, "meier, otto", "right")).contains(new Person("Meier, Otto", "", List.of("sales")));
        assertThat(binds).as("a one-time password is good for one bind").hasSize(1);
        assertThat(check(direct, "vera", "wrong")).isEmpty();
        assertThat(check(direct, "nobody", "right")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ldaps", "ldap"})
    void sendsNoPasswordToAServerWithAnotherNameOrAuthority(String listener) throws Exception {
        try (TestDirectory other = new TestDirectory(HOST, TestCertificate.of("other.example", folder), recording)) {
            assertThatThrownBy(() -> check(other.settings(other.address(listener)), "vera", "right"))
                    .isInstanceOf(DirectoryException.class)
                    .hasMessageContaining("No subject alternative names matching");
            assertThatThrownBy(() -> check(other.settings(server.address(listener)), "vera", "right"))
                    .hasMessageContaining("certification path");
        }
        assertThat(binds).isEmpty();
    }

    @Test
    void sendsNoPasswordToAServerWithoutTls() {
        assertThatThrownBy(() -> check(server.settings(server.address("plain")), "vera", "right"))
                .isInstanceOf(DirectoryException.class);
        assertThat(binds).isEmpty();
    }

    @Test
    void asksTheNextServerAndNamesAllThatFailed() throws Exception {
        URI broken = server.address("plain");
        URI good = server.address("ldaps");
        DirectorySettings both = server.settings(broken, good);

        assertThat(check(both, "vera", "right")).isPresent();
        server.close();
        assertThatThrownBy(() -> check(both, "vera", "right"))
                .hasMessageContainingAll(broken + " failed", good + " failed");
    }

    @Test
    void tellsMistakesOfTheAdministratorFromWrongPasswords() throws Exception {
        server.add("cn=twin," + BASE, "uid: vera", "userPassword: right");
        assertThatThrownBy(() -> check("vera", "right")).hasMessageContaining("expected one entry for a name");

        Files.writeString(server.passwordFile(), "outdated");
        assertThatThrownBy(() -> check("vera", "right"))
                .hasMessageContaining("rejected the search account cn=usher")
                .hasMessageNotContaining("outdated");
    }

    /** The server in memory knows no matching rules, so one attribute of each group lists its whole chain. */
    private static final class LikeActiveDirectory extends InMemoryOperationInterceptor {
        @Override
        public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest bind) throws LDAPException {
            if (bind.getRequest().getBindDN().equals("vm@corp.example")) {
                bind.setRequest(new SimpleBindRequest(
                        "cn=Vera," + BASE, bind.getRequest().getPassword().getValue()));
            } else if (bind.getRequest().getBindDN().contains("@")) {
                bind.setRequest(new SimpleBindRequest(
                        "cn=Otto," + BASE, bind.getRequest().getPassword().getValue()));
            }
        }

        @Override
        public void processSearchRequest(InMemoryInterceptedSearchRequest search) throws LDAPException {
            SearchRequest request = search.getRequest().duplicate();
            request.setFilter(Filter.create(request.getFilter()
                    .toString()
                    .replace("member:1.2.840.113556.1.4.1941:=", "chain=")
                    .replace("groupType:1.2.840.113556.1.4.803:=2147483648", "groupType=security")));
            search.setRequest(request);
        }

        @Override
        public void processSearchEntry(InMemoryInterceptedSearchEntry found) {
            Entry entry = found.getSearchEntry().duplicate();
            entry.addAttribute("supportedCapabilities", "1.2.840.113556.1.4.800");
            found.setSearchEntry(entry);
        }
    }

    @Test
    void readsActiveDirectoryByItsOwnRules() throws Exception {
        server.close();
        server = new TestDirectory(HOST, TestCertificate.of(HOST, folder), new LikeActiveDirectory());
        String vera = "cn=Vera," + BASE;
        // In little-endian order 0x30303030 is "0000".
        server.add(
                vera,
                "sAMAccountName: Vera",
                "userPrincipalName: vm@corp.example",
                "userPassword: right",
                "objectSid: sid-1111",
                "primaryGroupID: " + 0x30303030);
        server.add("cn=Otto," + BASE, "sAMAccountName: otto", "userPassword: of otto");
        server.add("cn=users," + BASE, "sAMAccountName: Domain Users", "objectSid: sid-0000");
        server.add("cn=a," + BASE, "sAMAccountName: Sales", "groupType: security", "chain: " + vera);
        server.add("cn=b," + BASE, "sAMAccountName: All", "groupType: security", "chain: cn=users," + BASE);
        server.add("cn=c," + BASE, "sAMAccountName: Newsletter", "groupType: distribution", "chain: " + vera);
        Person expected = new Person("Vera", "", List.of("All", "Domain Users", "Sales"));
        DirectorySettings direct = server.settings(new DirectBind("{user}@corp.example"), server.address("ldaps"));

        assertThat(check("CORP\\vera", "right")).contains(expected);
        assertThat(check(direct, "vm@corp.example", "right")).contains(expected);
        assertThat(check(direct, "vera", "of otto"))
                .as("vera@corp.example is a name of otto")
                .isEmpty();
    }

    @Test
    void tellsALockedAccountFromAWrongPassword() throws Exception {
        InMemoryOperationInterceptor locked = new InMemoryOperationInterceptor() {
            @Override
            public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest bind) throws LDAPException {
                if (bind.getRequest().getBindDN().startsWith("uid=")) {
                    String diagnostic = "80090308: LdapErr: DSID-0C09044E, data 775, v4563";
                    throw new LDAPException(ResultCode.INVALID_CREDENTIALS, diagnostic);
                }
            }
        };
        server.close();
        server = new TestDirectory(HOST, TestCertificate.of(HOST, folder), locked).user("vera", "right");

        assertThatThrownBy(() -> check("vera", "right"))
                .isInstanceOfSatisfying(
                        DirectoryException.class,
                        e -> assertThat(e.restriction()).contains(Restriction.LOCKED));
    }
}
