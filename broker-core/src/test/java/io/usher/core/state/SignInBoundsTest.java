package io.usher.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Broker;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.FoundSite;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.core.model.security.UserRecord;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Sign-ins stay within their bounds, and within their site. */
class SignInBoundsTest {

    private final Broker broker = Broker.empty();
    private int index;

    SignInBoundsTest() {
        apply(new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
    }

    @Test
    void oneSignInTooManyEndsTheOldestOfItsUserAlone() {
        String berts = signIn("bert", List.of());
        List<String> annas = IntStream.rangeClosed(0, Limits.SIGN_INS_OF_USER)
                .mapToObj(n -> signIn(n % 2 == 0 ? "anna" : "ANNA", List.of()))
                .toList();

        assertThat(broker.view().security().signIn(berts)).isPresent();
        assertThat(broker.view().security().signIns().of(new UserName("anna")))
                .extracting(SignIn::tokenSha256)
                .isEqualTo(annas.subList(1, annas.size()));
    }

    @Test
    void theOldestMakeRoomInAFullSite() {
        List<GroupName> many = IntStream.range(0, 1_000)
                .mapToObj(n -> new GroupName("group" + n))
                .toList();
        long fitting = Limits.USER_RECORD_BYTES / UserRecord.bytesOf(many);
        String first = signIn("first", many);
        for (int n = 0; n < fitting; n++) {
            signIn("user" + n, many);
        }

        SecurityView security = broker.view().security();
        assertThat(security.signIn(first)).isEmpty();
        assertThat(security.knownGroups().of(new UserName("first"))).isEmpty();
        assertThat(security.signIns().all().size()).isEqualTo(fitting);
        assertThat(security.knownGroups().all().size()).isEqualTo(fitting);
    }

    @Test
    void aSiteFromABackupKnowsGroupsAndHasNobodySignedIn() {
        signIn("anna", List.of(new GroupName("staff")));

        SecurityImage restored =
                broker.image().asNewSite(new SiteId("new"), 100).security();

        assertThat(restored.signIns()).isEmpty();
        assertThat(restored.knownGroups()).hasSize(1);
    }

    private String signIn(String user, List<GroupName> groups) {
        String token = "0".repeat(56) + HexFormat.of().toHexDigits(index);
        apply(new CreateSignIn(
                token, new SignInClaims(new UserName(user), groups, SignInMethod.DIRECTORY, "", List.of(), List.of())));
        return token;
    }

    private void apply(Command command) {
        broker.apply(new CommandContext(new LogPosition(++index, 0), LogTime.ZERO, Optional.empty()), command);
    }
}
