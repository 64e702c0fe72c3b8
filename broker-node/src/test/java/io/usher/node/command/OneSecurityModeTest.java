package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.CreateSignIn;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.decide.assignment.Access;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.resource.FilterFacts;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.AccountNames;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.state.BrokerView;
import io.usher.node.api.security.SecurityWarnings;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateSecuritySettingsRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A site of 1.0.0 that is not strict gets every protection, and its files and commands still work. */
class OneSecurityModeTest {
    private static final String IGNORED = "can no longer be turned off";
    private static final String GROUPS = """
            pools: {p: {}}
            roles: {admin: ['group:IT']}
            resources:
              payroll: {pools: [p], default-rule: deny, rules: ['a: allow; group=Team@Payroll']}
              headquarters: {pools: [p], default-rule: deny, rules: ['a: allow; group=IT @ Berlin']}
              ledger:
                pools: [p]
                default-rule: deny
                rules: ['a: allow; group="CN=Finance\\, Berlin,OU=Groups,DC=corp"']
            """;

    private final SampleBroker broker = new SampleBroker(FeatureLevel.FLOOR);

    @TempDir
    private Path folder;

    OneSecurityModeTest() throws IOException {}

    @AfterEach
    void stop() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            role grant auditor cn:monitor  | role grant reporter cn:monitor
            role grant operator cn:h1      | role revoke operator cn:h1
            role grant operator group:desk | site config set security.host-account-roles=false
            """)
    void aChangeOfAccessIsNamedUntilItsCommandIsRun(String before, String remedy) {
        usher(before);
        assertThat(changes()).singleElement().asString().contains("'usher " + remedy + "'");
        upgrade();
        usher("security update --sign-in-idle-timeout 1h");
        assertThat(changes()).singleElement().asString().contains("'usher " + remedy + "'");

        usher(remedy + (remedy.contains("revoke") ? " --yes" : ""));

        assertThat(changes()).isEmpty();
    }

    @Test
    void endlessEnrollmentGetsAnEndAndThoseWithoutAFactorAreNamed() {
        usher("security update --second-factor required");
        broker.commit(new CreateSignIn(
                "a".repeat(64),
                new SignInClaims(new UserName("ann"), List.of(), SignInMethod.DIRECTORY, "", List.of(), List.of())));
        assertThat(changes()).singleElement().asString().contains("14 days after the upgrade", "alice, ann, bob");

        upgrade();
        assertThat(changes())
                .singleElement()
                .asString()
                .contains("from 2026-03-15T12:00:00Z", "alice, ann, bob", "'usher second-factor reset NAME'");

        usher("security update --enroll-until now");
        assertThat(changes()).hasSize(1);
        for (String user : List.of("alice", "ann", "bob", "carol", "dave")) {
            usher("second-factor reset " + user + " --url https://portal --yes");
        }
        assertThat(changes()).isEmpty();
    }

    @Test
    void changesCanBeAcceptedAndLaterGrantsAreNoChanges() {
        usher("role grant auditor cn:monitor");
        usher("role grant portal ou:portals");
        usher("security update --sign-in-lifetime 1h");
        upgrade();
        usher("role grant auditor cn:later");
        assertThat(changes()).hasSize(2).allMatch(text -> text.contains("'usher site config unset upgrade.review'"));
        assertThat(usher("export").out()).doesNotContain("upgrade.review");

        usher("site config unset upgrade.review");

        assertThat(changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"sign-in.host-accounts, true, true", "sign-in.oidc.issuer, https://id.example, false"})
    void hostAccountsKeepRolesOnlyWhereTheyAreUsed(String key, String value, boolean keep) {
        broker.commit(new UpdateSiteConfig(
                Optional.empty(), List.of(new ConfigEntry(key, List.of(value), "")), 1, List.of()));
        usher("role grant admin group:it");
        usher("security update --sign-in-idle-timeout 1h");
        assertThat(broker.view().securitySettings().allowsRoles(SignInMethod.HOST_ACCOUNT))
                .isTrue();

        upgrade();

        assertThat(broker.view().securitySettings().allowsRoles(SignInMethod.HOST_ACCOUNT))
                .isEqualTo(keep);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            payroll      | Team@Payroll | Team@Canteen
            headquarters | IT @ Berlin  | IT @ Hamburg
            ledger       | CN=Finance\\, Berlin,OU=Groups,DC=corp | CN=Interns\\, Berlin,OU=Groups,DC=corp
            """)
    void aGroupDoesNotMatchOneWithASimilarName(String resource, String allowed, String other) throws IOException {
        usher(apply(GROUPS));
        upgrade();

        assertThat(admits(resource, allowed)).isTrue();
        assertThat(admits(resource, other)).isFalse();
    }

    @Test
    void aGroupLosesTheRoleOfASimilarOneAtOnceAndIsNamed() throws IOException {
        usher("security update --strict --groups-follow-domains");
        usher(apply(GROUPS));
        List<GroupName> groups = List.of(new GroupName("it@home-office"), new GroupName("team@canteen"));
        broker.commit(new CreateSignIn(
                "a".repeat(64),
                new SignInClaims(new UserName("ann"), groups, SignInMethod.DIRECTORY, "", List.of(), List.of())));
        assertThat(AccountNames.of(broker.view().site().orElseThrow(), "ann", groups))
                .doesNotContain("group:it");
        upgrade();
        assertThat(String.join("\n", changes()))
                .contains("'usher role grant admin group:it@home-office'")
                .contains("team@canteen no longer matches rule a of resource payroll");

        usher("role grant admin group:it@home-office");
        usher(apply(GROUPS.replace("Team@Payroll", "Team@Canteen").replace("IT @ Berlin", "HQ")));

        assertThat(changes()).isEmpty();
    }

    @Test
    void usersOfAnotherDomainAreNamedWithTheCommandThatMakesThemTheSitesOwn() throws IOException {
        usher("role grant admin cn:boss");
        usher("role grant operator user:vera");
        signIn("a", "vera@corp.example");
        signIn("b", "otto");
        upgrade();
        String command = "site config set site.user-domains=keep site.domain-aliases=corp=corp.example,=corp.example";
        assertThat(changes())
                .anyMatch(text -> text.contains("(vera@corp.example)") && text.contains("'usher " + command + "'"))
                .anyMatch(text -> text.contains("'usher role grant operator user:vera@corp.example'"));

        usher(command);

        assertThat(changes()).isEmpty();
    }

    private void signIn(String token, String user) {
        List<GroupName> groups = List.of(new GroupName("staff"));
        broker.commit(new CreateSignIn(
                token.repeat(64),
                new SignInClaims(new UserName(user), groups, SignInMethod.DIRECTORY, "", List.of(), List.of())));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void filesWithTheOldKeysChangeNothing(boolean value) throws IOException {
        upgrade();

        Run run = usher(apply("""
                security: {strict: VALUE, close-tunnels: VALUE, prevent-lockouts: VALUE, restrict-auditors: VALUE,
                  groups-follow-domains: VALUE, verify-agentless-hosts: VALUE}
                config: {notifications.conditions: VALUE}
                """.replace("VALUE", "" + value)));

        assertThat(run.out()).contains("Nothing to change");
        assertThat(run.err().lines().filter(line -> line.contains(IGNORED))).hasSize(value ? 0 : 7);
    }

    @ParameterizedTest
    @CsvSource({
        "security update --strict, false",
        "security update --no-strict, true",
        "security update --no-close-tunnels --sign-in-lifetime 10h, true",
        "site config set security.close-tunnels=true, false",
        "site config set security.close-tunnels=false, true",
        "site config unset security.strict, false",
        "site config set notifications.conditions=true, false",
        "site config set notifications.conditions=false, true",
        "site config set address.unicast=false, true"
    })
    void commandsWithTheOldKeysSucceedAndTheKeysStayHidden(String command, boolean warns) {
        upgrade();

        assertThat(usher(command).err().contains(IGNORED)).isEqualTo(warns);

        assertThat(usher("export").out()
                        + usher("site config show --all").out()
                        + usher("security update --help").out())
                .doesNotContain("strict", "close-tunnels", "notifications.conditions", "unicast");
    }

    @Test
    void aFullConfigurationDoesNotStopTheUpgrade() {
        ConfigEntry full = new ConfigEntry("mail.ca", List.of("x".repeat(256 << 10)), "");
        broker.commit(new UpdateSiteConfig(Optional.empty(), List.of(full), 1, List.of()));
        usher("role grant auditor cn:monitor");

        upgrade();

        assertThat(broker.view().featureLevel()).isEqualTo(FeatureLevel.ALWAYS_STRICT);
    }

    @Test
    void theApiSaysThatAProtectionStaysOn() throws IOException {
        upgrade();
        var request = UpdateSecuritySettingsRequest.newBuilder();
        request.getSecuritySettingsBuilder().setCloseTunnels(true);
        request.getUpdateMaskBuilder().addPaths("strict").addPaths("close_tunnels");

        try (SiteChanges site = new SiteChanges(broker)) {
            var response = SiteServiceGrpc.newBlockingStub(site.channel()).updateSecuritySettings(request.build());

            assertThat(response.getSecuritySettings().getStrict()).isTrue();
            assertThat(response.getWarningsList()).singleElement().asString().startsWith("strict " + IGNORED);
        }
    }

    private void upgrade() {
        broker.commit(new RaiseFeatureLevel(FeatureLevel.ALWAYS_STRICT));
    }

    private List<String> changes() {
        return SecurityWarnings.of(broker.view()).stream()
                .filter(condition -> condition.type() == ConditionType.ACCESS_CHANGED)
                .map(Condition::text)
                .toList();
    }

    private boolean admits(String resource, String group) {
        BrokerView view = broker.view();
        var ann = new FilterFacts.Requester(new UserName("ann"), List.of(new GroupName(group)), ClientInfo.UNKNOWN);
        return Access.of(view, view.resource(new ResourceId(resource)).orElseThrow(), view.factsOf(ann, view.now()))
                .isAllowed();
    }

    private String apply(String settings) throws IOException {
        return "apply -f " + Files.writeString(folder.resolve("site.yaml"), settings);
    }

    private Run usher(String command) {
        Run run = Run.in(Map.of("USHER_SERVER", broker.address()), command.split(" "));
        assertThat(run.exit()).as("%s: %s", command, run.err()).isZero();
        return run;
    }
}
