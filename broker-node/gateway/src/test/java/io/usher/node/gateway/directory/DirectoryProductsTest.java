package io.usher.node.gateway.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchEntry;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import io.usher.testing.TestCertificate;
import java.net.URI;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The habits of Active Directory, FreeIPA and OpenLDAP, as their documentation and source describe them. */
class DirectoryProductsTest {
    private static final String PAST = "20200101000000Z";
    private final List<String> filters = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void activeDirectoryIsNotSearchedAlongTheChain() throws Exception {
        try (TestDirectory server =
                        new TestDirectory("127.0.0.1", TestCertificate.of("127.0.0.1", folder), new Domain());
                Directory directory = new Directory(server.settings(server.address("ldaps")))) {
            List<String> person =
                    new ArrayList<>(List.of("objectClass: user", "sAMAccountName: vera", "userPassword: right"));
            for (int i = 0; i < 120; i++) {
                server.add("cn=g" + i + "," + TestDirectory.BASE, "objectSid: S" + i, "sAMAccountName: g" + i);
                person.add("tokenGroups: S" + (i + 1));
            }
            server.add(TestDirectory.person("vera"), person.toArray(String[]::new));

            assertThat(directory.check("vera", "right").orElseThrow().groups())
                    .hasSize(119)
                    .doesNotContain("g0");
            assertThat(filters).noneMatch(filter -> filter.contains("1941"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void freeIpaAcceptsAnExpiredPasswordButThePortalAsksForANewOne(boolean bindsAsUser) throws Exception {
        try (TestDirectory server = TestDirectory.start("127.0.0.1", folder)) {
            add(server, "vera", "ipaObject", "krbPasswordExpiration: " + PAST);
            add(server, "nina", "ipaObject", "krbPasswordExpiration: 29990101000000Z");
            add(server, "otto", "krbPrincipalAux", "krbPasswordExpiration: " + PAST);
            URI address = server.address("ldaps");
            Directory directory = new Directory(
                    bindsAsUser
                            ? server.settings(new DirectorySettings.DirectBind(TestDirectory.person("{user}")), address)
                            : server.settings(address));

            assertThatThrownBy(() -> directory.check("vera", "right")).isInstanceOf(ExpiredPasswordException.class);
            assertThat(directory.check("vera", "wrong")).isEmpty();
            assertThat(directory.check("nina", "right")).isPresent();
            assertThat(directory.check("otto", "right")).isPresent();
        }
    }

    @Test
    void anAccountThatHasExpiredInFreeIpaIsSignedOut() throws Exception {
        try (TestDirectory server = TestDirectory.start("127.0.0.1", folder);
                Directory directory = new Directory(server.settings(server.address("ldaps")))) {
            add(server, "vera", "ipaObject", "krbPrincipalExpiration: " + PAST);

            assertThat(directory.checkAgain("vera", "")).isEmpty();
        }
    }

    /** OpenLDAP accepts the bind. As for pam_unix and sssd, the day itself is too late, and 0 is a date. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAccountPastItsShadowExpireIsRefusedAndSignedOut(boolean bindsAsUser) throws Exception {
        long today = LocalDate.now(ZoneOffset.UTC).toEpochDay();
        try (TestDirectory server = TestDirectory.start("127.0.0.1", folder)) {
            URI address = server.address("ldaps");
            Directory directory = new Directory(
                    bindsAsUser
                            ? server.settings(new DirectorySettings.DirectBind(TestDirectory.person("{user}")), address)
                            : server.settings(address));

            for (long day : List.of(0L, 1L, today, today + 2, -1L, Long.MAX_VALUE)) {
                String user = "until" + day;
                add(server, user, "shadowAccount", "shadowExpire: " + day);
                boolean isValid = day < 0 || day > today;

                assertThat(directory.check(user, "right").isPresent()).as(user).isEqualTo(isValid);
                assertThat(directory.checkAgain(user, "right").isPresent())
                        .as(user)
                        .isEqualTo(isValid);
            }
        }
    }

    private static void add(TestDirectory server, String user, String objectClass, String more) throws LDAPException {
        server.add(
                TestDirectory.person(user), "uid: " + user, "userPassword: right", "objectClass: " + objectClass, more);
    }

    private final class Domain extends InMemoryOperationInterceptor {
        @Override
        public void processSearchRequest(InMemoryInterceptedSearchRequest search) {
            filters.add(search.getRequest().getFilter().toString());
        }

        @Override
        public void processSearchEntry(InMemoryInterceptedSearchEntry found) {
            if (found.getSearchEntry().getDN().isEmpty()) {
                found.setSearchEntry(new Entry("", new Attribute("supportedCapabilities", "1.2.840.113556.1.4.800")));
            }
        }
    }
}
