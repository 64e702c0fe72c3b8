package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Splitter;
import com.unboundid.ldap.sdk.LDAPException;
import io.usher.node.gateway.portal.AccessPaths.Connection;
import io.usher.node.gateway.portal.AccessPaths.Way;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Crosses the ways to a desktop with the reasons to end or refuse access, and expects what the table in the manual
 * says. Each reason has its own site, so that they all wait for the periodic checks together.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AccessRulesTest {
    enum Reason {
        RULE("An access rule denies the user, or the helper loses the role"),
        OTHER_GROUP("A rule denies a group, and the user is known to have none"),
        UNKNOWN_GROUPS("A rule denies a group, and `usher sign-out` makes the groups unknown"),
        OTHER_SYSTEM("A rule denies an operating system other than the browser's"),
        POOL_BLOCK("Another resource of the pool blocks a transfer"),
        SECOND_FACTOR("A second factor becomes required"),
        DISABLED_ACCOUNT("The account is disabled in the directory, or expires"),
        EXPIRED_ACCOUNT("The account is disabled in the directory, or expires"),
        METHOD_REMOVED("The directory or provider is removed or replaced"),
        METHOD_REMOVED_FROM_FILE("The gateway restarts without the method in its file"),
        REPLICA_ADDED("A replica or a CA is added to the directory"),
        SIGN_OUT("`usher sign-out`"),
        SIGN_OUT_ALL("`usher sign-out --all`"),
        IDLE_TIMEOUT("The pool's idle timeout");

        private final String row;

        Reason(String row) {
            this.row = row;
        }
    }

    private final List<AccessPaths> sites = new ArrayList<>();
    private final List<List<Connection>> connections = new ArrayList<>();

    @BeforeAll
    void connectEveryWayAndApplyTheReasons(@TempDir Path folder) throws Exception {
        for (Reason reason : Reason.values()) {
            AccessPaths paths = new AccessPaths(Files.createDirectory(folder.resolve(reason.name())));
            sites.add(paths);
            List<Connection> open = new ArrayList<>();
            for (Way way : Way.values()) {
                open.add(paths.connect(way).orElseThrow(() -> new AssertionError(way + " was refused")));
            }
            EnumSet.complementOf(EnumSet.of(Way.SHARING)).forEach(way -> paths.site.awaitDesktop(way.user()));
            assertThat(open).noneMatch(connection -> connection.end().isDone());
            connections.add(open);
            apply(reason, paths);
        }
    }

    private static void apply(Reason reason, AccessPaths paths) throws LDAPException, IOException {
        MemorySite site = paths.site;
        List<String> users = Stream.of(Way.values()).map(Way::user).toList();
        switch (reason) {
            case RULE -> {
                site.broker.usher("resource update desk --default-rule=deny");
                site.broker.usher("role revoke operator user:sharing --yes");
            }
            case OTHER_GROUP -> site.broker.usher("resource update desk --rule=guests:deny;group=guests");
            case UNKNOWN_GROUPS -> {
                apply(Reason.OTHER_GROUP, paths);
                apply(Reason.SIGN_OUT, paths);
            }
            case OTHER_SYSTEM -> site.broker.usher("resource update desk --rule=phones:deny;client-os=android");
            case POOL_BLOCK ->
                site.broker.usher("resource create ledger --pool=office --block-transfer=files-from-host");
            case SECOND_FACTOR -> site.broker.usher("security update --second-factor=required");
            case DISABLED_ACCOUNT -> {
                for (String user : users) {
                    site.disableAccount(user);
                }
                site.broker.elapse(Duration.ofMinutes(5));
            }
            case EXPIRED_ACCOUNT -> {
                for (String user : users) {
                    site.expireAccount(user);
                }
                site.broker.elapse(Duration.ofMinutes(5));
            }
            case METHOD_REMOVED_FROM_FILE -> paths.restartWithoutDirectory();
            case METHOD_REMOVED -> {
                site.broker.usher("site config set --skip-test " + site.directorySettings());
                site.broker.usher("site config unset sign-in.directory --skip-test");
            }
            case REPLICA_ADDED -> {
                site.broker.usher("site config set --skip-test " + site.directorySettings());
                site.broker.usher("site config set --skip-test "
                        + site.directorySettings().replace("servers=", "servers=ldaps://127.0.0.1:1,"));
            }
            case SIGN_OUT -> users.forEach(user -> site.broker.usher("sign-out --yes " + user));
            case SIGN_OUT_ALL -> users.forEach(user -> site.broker.usher("sign-out --all --yes " + user));
            case IDLE_TIMEOUT -> site.broker.usher("pool update office --idle-timeout=10s");
        }
    }

    @AfterAll
    void stop() {
        sites.parallelStream().forEach(AccessPaths::close);
    }

    @ParameterizedTest
    @EnumSource
    void everyWayDoesWhatTheManualSays(Reason reason) throws Exception {
        int site = List.of(Reason.values()).indexOf(reason);
        List<String> expected = documented(reason.row);

        await().atMost(MemorySite.LIMIT)
                .untilAsserted(() -> assertThat(connections.get(site))
                        .as("open connections of " + List.of(Way.values()))
                        .map(connection -> connection.end().isDone() ? "ends" : "stays")
                        .isEqualTo(expected.stream()
                                .map(cell -> cell.replaceAll(",.*", ""))
                                .toList()));

        // A session has one helper at a time.
        sites.get(site).site.host.endSharing();
        List<String> again = new ArrayList<>();
        for (Way way : Way.values()) {
            again.add(sites.get(site).connect(way).isPresent() ? "admitted" : "refused");
        }
        assertThat(again)
                .as("new connections of " + List.of(Way.values()))
                .isEqualTo(expected.stream()
                        .map(cell -> cell.replaceAll(".*, ", ""))
                        .toList());
    }

    @Test
    void aRenamedAccountKeepsItsRoleAndStaysDenied(@TempDir Path folder) throws Exception {
        try (AccessPaths paths = new AccessPaths(folder)) {
            MemorySite site = paths.site;
            site.broker.usher("resource update desk --yes --rule=out:deny;user=sharing");
            site.renameAccount("sharing", "helper");

            paths.signIn(Way.TAB, "helper");

            assertThat(paths.connect(Way.TAB)).isEmpty();
            assertThat(site.broker.usher("role list")).contains("user:helper").doesNotContain("user:sharing");
            assertThat(site.broker.usher("audit list")).contains("users/helper");
            // The directory is in the gateway's file, so the portal has told its domain.
            assertThat(site.broker.usher("site get -o wide")).contains("drop example");
        }
    }

    @ParameterizedTest
    @CsvSource({"`usher logout`, desk, logout", "`usher sign-out NAME --all`, alice, sign-out vera --all --yes"})
    void keysAndTokensEndAsTheManualSays(String row, String home, String command, @TempDir Path folder)
            throws Exception {
        try (AdministratorKeys vera = new AdministratorKeys(folder)) {
            vera.usher(home, command);

            List<String> outcomes = vera.outcomes();
            assertThat(outcomes.getLast()).as("another person's token").isEqualTo("valid");
            assertThat(outcomes.subList(0, outcomes.size() - 1)).isEqualTo(documented(row));
        }
    }

    private static List<String> documented(String row) throws IOException {
        return Files.readAllLines(Path.of("docs/security.md")).stream()
                .filter(line -> line.startsWith("| " + row + " |"))
                .flatMap(line -> Splitter.on('|')
                        .trimResults()
                        .omitEmptyStrings()
                        .splitToStream(line)
                        .skip(1))
                .toList();
    }
}
