package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.node.api.security.SecurityWarnings;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.wire.SignInToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unknown facts, time zones and the blocks of a pool, as an administrator meets them. */
class StricterRulesTest {

    private static final String TERM =
            "term: allow; time=..2031-07-31 Europe/Berlin; time=daily 08:00-18:00 Europe/Berlin";

    private final SampleBroker broker = new SampleBroker(FeatureLevel.FLOOR);

    StricterRulesTest() throws IOException {}

    @AfterEach
    void stop() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "2031-01-15T06:30:00Z, false",
        "2031-01-15T16:30:00Z, true",
        "2031-07-31T06:30:00Z, true",
        "2031-07-31T16:30:00Z, false",
        "2031-08-01T06:30:00Z, false"
    })
    void aTimeRuleFollowsDaylightSavingTimeAndEndsWithItsDate(Instant time, boolean isAdmitted) {
        upgrade();
        usher("folder create term --default-rule deny --rule", TERM);
        usher("resource update desktop --folder term");
        broker.sleep(Duration.between(broker.now(), time));

        String finding = isAdmitted ? "folders/term term allow" : "folders/term default deny";
        assertThat(usher("resource list --for-user zoe --why")).contains(finding);
        assertThat(usher("what-if --user zoe --resource desktop")).contains(finding);
        assertThat(attempt("assign --user zoe desktop").err().contains("ACCESS_DENIED"))
                .isEqualTo(!isAdmitted);
    }

    @Test
    void aTimeRuleSurvivesASettingsFile(@TempDir Path folder) throws IOException {
        upgrade();
        usher("resource update desktop --default-rule deny --rule", TERM);
        Path file = Files.writeString(folder.resolve("site.yaml"), usher("export"));
        usher("resource update desktop --no-rules");
        assertThat(broker.view().ruleZones()).isEmpty();

        usher("apply --yes -f " + file);

        assertThat(usher("resource get desktop")).contains(TERM);
        assertThat(broker.view().ruleZones()).containsExactly("Europe/Berlin");
    }

    @Test
    void aZoneMustExistAndNeedsTheUpgrade() {
        String update = "resource update desktop --rule";
        assertThat(attempt(update, TERM).err()).contains("FEATURE_LEVEL_TOO_LOW");
        upgrade();
        assertThat(attempt(update, "a: deny; time=sun america/chicago").err())
                .contains("unknown time zone 'america/chicago'; use a name such as America/Chicago");
    }

    @Test
    void explainNamesTheFactThatWasUnknown() {
        upgrade();
        usher("resource update desktop --rule", "old: deny; client-os=windows*");
        usher("assign --user zoe desktop --client-os Linux");

        assertThat(attempt("assign --user zoe desktop").err()).contains("ACCESS_DENIED");
        assertThat(usher("explain --user zoe"))
                .contains("what is unknown counts against the user")
                .contains("resources/desktop old deny (client-os unknown)");
    }

    @Test
    void aBlockHoldsForThePoolAndSaysWhereItComesFrom() {
        upgrade();
        String block = "resource update writer --block-transfer files-from-host";
        assertThat(attempt(block + " --dry-run").err()).contains("desktop (shares pool office with writer)");
        usher(block);

        assertThat(attempt("assign --user zoe desktop").err()).contains("BROWSER_REQUIRED");
        assertThat(usher("resource get desktop")).contains("files-from-host (set by writer in pool office)");
        assertThat(usher("resource get render")).doesNotContain("files-from-host");
        assertThat(usher("export")).containsOnlyOnce("files-from-host");
        assertThat(attempt("resource update writer --pool lab").err())
                .contains("allows transfers that were blocked in: desktop");
    }

    @Test
    void theUpgradeNamesARuleThatRefusesMoreAndItsPeople() {
        usher("resource update desktop --rule", "no-guests: deny; group=guests");
        usher("resource update render --default-rule deny --rule", "staff: allow; group=staff");
        usher("resource update writer --rule", "most: allow; not client-name=kiosk*");
        signIn("otto", SignInMethod.OPENID_CONNECT);
        signIn("dirk", SignInMethod.DIRECTORY);

        upgrade();

        assertThat(changes())
                .satisfiesExactly(
                        text -> assertThat(text)
                                .contains("rule no-guests of resource desktop also refuses users whose groups")
                                .contains("alice", "otto", "'usher apply'")
                                .doesNotContain("dirk"),
                        text -> assertThat(text)
                                .contains("rule most of resource writer also refuses users whose client"));
        usher("site config unset upgrade.review");
        assertThat(changes()).isEmpty();
    }

    @Test
    void theUpgradeNamesAResourceThatGetsTheBlockOfItsPool() {
        usher("resource update writer --block-transfer files-from-host");
        usher("assign --user zoe desktop");

        upgrade();

        assertThat(changes())
                .singleElement()
                .asString()
                .contains("resource desktop also blocks", "'usher resource update writer --pool POOL'");
        usher("pool create vault");
        usher("resource update writer --pool vault --yes");
        assertThat(changes()).isEmpty();
    }

    private void signIn(String user, SignInMethod method) {
        broker.commit(new CreateSignIn(
                SignInToken.sha256(user),
                new SignInClaims(new UserName(user), List.of(), method, "", List.of(), List.of())));
    }

    private List<String> changes() {
        return SecurityWarnings.of(broker.view()).stream()
                .filter(condition -> condition.type() == ConditionType.ACCESS_CHANGED)
                .map(Condition::text)
                .toList();
    }

    private void upgrade() {
        broker.commit(new RaiseFeatureLevel(FeatureLevel.highest()));
    }

    private String usher(String command, String... lastWords) {
        Run run = attempt(command, lastWords);
        assertThat(run.exit()).as("%s: %s", command, run.err()).isZero();
        return run.out();
    }

    private Run attempt(String command, String... lastWords) {
        return Run.in(
                Map.of("USHER_SERVER", broker.address()),
                ObjectArrays.concat(command.split(" ", -1), lastWords, String.class));
    }
}
