package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.usher.core.command.AdoptDomain;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.security.SiteDomain;
import io.usher.node.api.agent.HostAccountRechecks;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.FilterEffect;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.Resource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the word of a host is worth. */
class HostVouchingTest extends SignedInSite {

    HostVouchingTest() throws IOException {}

    @Test
    void aHostVouchesOnlyForTheNameThatItWasAskedAbout() {
        agents.answers.put("lab-1", accepted("Vera"));
        broker.apply(new AdoptDomain(new SiteDomain("corp.example", "")));

        assertThat(check("vera@corp.example").getHost()).isEqualTo("hosts/lab-1");
        assertThat(check("vera@partner.example")).isEqualTo(CheckPasswordResponse.getDefaultInstance());
        assertThat(check("mallory")).isEqualTo(CheckPasswordResponse.getDefaultInstance());
    }

    @Test
    void aPasswordGoesToNoHostThatLacksTheAccount() {
        agents.answers.put(
                "lab-1",
                Answer.newBuilder()
                        .setOutcome(Answer.Outcome.OUTCOME_UNKNOWN_ACCOUNT)
                        .build());
        agents.answers.put("office-1", accepted("vera"));

        assertThat(check("vera").getHost()).isEqualTo("hosts/office-1");
        assertThat(agents.questions)
                .extracting(Question::getNameOnly, Question::hasCheckPassword)
                .containsExactly(tuple(true, false), tuple(true, false), tuple(false, true));
    }

    @Test
    void aLogonNeedsALiveSignInOfTheSessionsUser() {
        PrepareLogonRequest.Builder request = logon("vera", "lab").setOneTimePassword(true);
        String ended = signIn("vera", "lab-1");
        broker.apply(new DeleteSignIn(ended));

        assertThat(refusalOf(request)).isEqualTo("SIGN_IN_REQUIRED");
        assertThat(refusalOf(request.setSignInTokenSha256(signIn("otto", "lab-1"))))
                .isEqualTo("SIGN_IN_REQUIRED");
        assertThat(refusalOf(request.setSignInTokenSha256(ended))).isEqualTo("SIGN_IN_NOT_FOUND");
        assertThat(refusalOf(request.setSignInTokenSha256("short"))).isEqualTo("INVALID_FIELD");
        assertThat(agents.questions).isEmpty();
    }

    @Test
    void aHostOfAnotherPoolGetsThePasswordToCheckAndMakesNoneOnTrust() {
        String signIn = signIn("vera", "lab-1");

        logons.prepareLogon(logon("vera", "lab")
                .setSignInTokenSha256(signIn)
                .setPassword(PASSWORD)
                .build());
        PrepareLogonRequest.Builder other =
                logon("vera", "office").setSignInTokenSha256(signIn).setPassword(PASSWORD);
        logons.prepareLogon(other.build());

        assertThat(agents.questions)
                .extracting(
                        question -> question.getPasswordSignIn().getTrusted(),
                        question -> question.getPrepareLogon().getPassword(),
                        question -> question.getPrepareLogon().getSignInTokenSha256())
                .containsExactly(tuple(true, "", ""), tuple(false, PASSWORD, ""));
        assertThat(refusalOf(other.setOneTimePassword(true))).isEqualTo("SIGN_IN_REQUIRED");
    }

    @Test
    void aLogonEntersTheLogAndALockedAccountGetsNone() {
        PrepareLogonRequest.Builder request = logon("vera", "lab").setSignInTokenSha256(signIn("vera", "lab-1"));
        long before = read(view -> view.applied().index());

        logons.prepareLogon(request.setFence("7-0").build());
        assertThat(agents.questions)
                .map(question -> question.getPrepareLogon().getFence())
                .containsExactly("7-0");
        agents.answers.put("lab-1", outcome(Outcome.OUTCOME_ACCOUNT_LOCKED));

        assertThat(refusalOf(request)).isEqualTo("ACCOUNT_LOCKED");
        assertThat(this.<Long>read(view -> view.applied().index())).isEqualTo(before + 1);
    }

    @ParameterizedTest
    @CsvSource({
        "OUTCOME_DONE,true",
        "OUTCOME_TOO_SLOW,true",
        "OUTCOME_IMPOSSIBLE,true",
        "OUTCOME_ACCOUNT_LOCKED,false",
        "OUTCOME_UNKNOWN_ACCOUNT,false"
    })
    void aSignInEndsWhenItsHostNoLongerHasTheAccount(Outcome outcome, boolean stays) {
        HostAccountRechecks rechecks = new HostAccountRechecks(calls, agents);
        String vera = signIn("vera", "lab-1");
        String otto = signIn("otto", "office-1");
        rechecks.tick();
        agents.answers.put("lab-1", outcome(outcome));

        rechecks.tick();

        assertThat(isSignedIn(vera)).isEqualTo(stays);
        assertThat(isSignedIn(otto)).isTrue();
    }

    @Test
    void anotherHostOfThePoolRechecksForOneThatIsLost() {
        String vera = signIn("vera", "lab-1");
        addHost("lab-2", "lab");
        HostId lost = new HostId("lab-1");
        broker.apply(new MarkHostLost(
                lost, read(view -> view.host(lost).orElseThrow().incarnation()), Duration.ofMinutes(1)));
        agents.answers.put("lab-2", outcome(Outcome.OUTCOME_ACCOUNT_LOCKED));

        new HostAccountRechecks(calls, agents).tick();

        assertThat(isSignedIn(vera)).isFalse();
    }

    @Test
    void theGroupsForAnotherPoolComeFromThatPool() {
        String signIn = signIn("vera", "lab-1");
        Resource.Builder restricted = Resource.newBuilder().setDefaultEffect(FilterEffect.FILTER_EFFECT_DENY);
        publish("bench", restricted.clone().addPools("pools/lab"));
        publish("ledger", restricted.clone().addPools("pools/office"));
        agents.answers.put("office-1", accepted("vera"));

        assertThat(groups(signIn, "bench").getGroupsList()).containsExactly("finance");
        assertThat(groups(signIn, "ledger").getGroupsList()).containsExactly("users");
        assertThat(agents.questions).extracting(Question::getCheckAccount).containsExactly("vera");
        assertThat(groups(signIn, "ledger").getGroupsUnknown()).isFalse();

        agents.answers.put("office-1", outcome(Outcome.OUTCOME_UNKNOWN_ACCOUNT));
        assertThat(groups(signIn, "ledger").getGroupsList()).isEmpty();
        assertThat(groups(signIn, "ledger").getGroupsUnknown()).isTrue();
    }

    @Test
    void withASecondFactorRequiredALogonNeedsACompleteSignIn() {
        PrepareLogonRequest.Builder request = logon("vera", "lab").setSignInTokenSha256(signIn("vera", "lab-1"));
        SecondFactorPolicy required = new SecondFactorPolicy(true, Optional.empty(), List.of(), List.of());

        broker.apply(new UpdateSecuritySettings(Optional.empty(), SecuritySettings.DEFAULTS.with(required)));

        assertThat(refusalOf(request)).isEqualTo("SIGN_IN_NOT_FOUND");
        assertThat(refusalOf(request.clearSignInTokenSha256())).isEqualTo("SIGN_IN_REQUIRED");
    }
}
