package io.usher.node.accessrecord;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AdvanceRotation;
import io.usher.core.command.Answer;
import io.usher.core.command.ChallengeSignIn;
import io.usher.core.command.CreatePool;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.EnrollSecondFactor;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.MoveHost;
import io.usher.core.command.ProposeAuthorities;
import io.usher.core.command.RecordLogon;
import io.usher.core.command.RecordShadow;
import io.usher.core.command.RecordSignInFailures;
import io.usher.core.command.RedeemJoinToken;
import io.usher.core.command.RemoveHost;
import io.usher.core.command.RenewCertificate;
import io.usher.core.command.ReportLogon;
import io.usher.core.command.RequestActions;
import io.usher.core.command.ResetSecondFactors;
import io.usher.core.command.SignOutUser;
import io.usher.core.command.StartRotation;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.command.VerifySecondFactor;
import io.usher.core.model.AddressRange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.RequestId;
import io.usher.core.model.authority.NewAuthorities;
import io.usher.core.model.authority.RotationPhase;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.FactorAttempt;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.NewFactor;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.ActionOrder;
import io.usher.core.model.host.ActionTarget;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.security.ShadowOutcome;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInFailure;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.SessionId;
import io.usher.core.state.Limits;
import io.usher.node.signin.PortalReason;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which events follow from which commands. */
class DerivedEventsTest {
    private static final String TOKEN = "a".repeat(64);

    @TempDir
    private Path folder = Path.of("");

    private final SampleLog log = new SampleLog();

    private List<String> events() {
        try (AccessRecord record = new AccessRecord(folder, () -> Long.MAX_VALUE)) {
            log.show(record, 0, log.revision());
            assertThat(SampleLog.gaps(record)).isEmpty();
            return SampleLog.events(record).stream()
                    .map(DerivedEventsTest::text)
                    .toList();
        }
    }

    private static String text(AccessEvent event) {
        return Stream.of(
                        event.kind().name(),
                        event.who().user(),
                        event.who().address(),
                        event.kind() == AccessKind.SHADOW ? event.who().client() : "",
                        event.what().resource(),
                        event.what().host(),
                        event.detail(),
                        event.count() == 1 ? "" : "x" + event.count())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private static CreateSignIn signIn(String user) {
        return new CreateSignIn(
                TOKEN,
                new SignInClaims(new UserName(user), List.of(), SignInMethod.DIRECTORY, "", List.of(), List.of()));
    }

    @Test
    void aWorkingDay() {
        log.connect("Anna", "writer", "192.0.2.1");
        log.report(Map.of("anna", ObservedState.ACTIVE));
        log.report(Map.of("anna", ObservedState.IDLE));
        log.report(Map.of("anna", ObservedState.DISCONNECTED));
        log.report(Map.of("anna", ObservedState.DISCONNECTED));
        log.connect("anna", "sheet", "2001:db8::7");
        log.report(Map.of());

        assertThat(events())
                .containsExactly(
                        "LAUNCH anna 192.0.2.1 writer h1 new-session",
                        "CONNECT anna 192.0.2.1 writer h1 ticket",
                        "DISCONNECT anna 192.0.2.1 writer h1",
                        "LAUNCH anna 2001:db8::7 sheet h1 existing-session",
                        "CONNECT anna 2001:db8::7 sheet h1 ticket",
                        "SESSION_END anna 2001:db8::7 writer h1 gone-from-host");
    }

    @Test
    void aRepeatedRequestIsOneEvent() {
        for (int i = 0; i < 2; i++) {
            log.commit(SampleLog.launch("anna", "desktop", "192.0.2.1"), Optional.of(new RequestId("r1")));
            log.commit(SampleLog.launch("anna", "nothing", "192.0.2.1"), Optional.of(new RequestId("r2")));
        }

        assertThat(events())
                .containsExactly(
                        "LAUNCH anna 192.0.2.1 desktop h1 new-session",
                        "LAUNCH_REFUSED anna 192.0.2.1 nothing resource-not-found");
    }

    @Test
    void aConnectionWithoutATicketDoesNotGetTheAddressOfAnEarlierOne() {
        log.connect("anna", "desktop", "192.0.2.1");
        log.report(Map.of("anna", ObservedState.DISCONNECTED));
        log.report(Map.of("anna", ObservedState.ACTIVE, "bert", ObservedState.ACTIVE));

        assertThat(events()).endsWith("CONNECT anna desktop h1 without-ticket", "CONNECT bert h1 without-ticket");
    }

    @Test
    void aLostHostEndsItsConnections() {
        log.connect("anna", "desktop", "192.0.2.1");
        log.commit(new MarkHostLost(log.host().id(), log.host().incarnation(), Duration.ofMinutes(1)));

        assertThat(events()).endsWith("DISCONNECT anna 192.0.2.1 desktop h1 host-lost");
    }

    @Test
    void aSecondFactorIsResetAddedUsedAndGuessed() {
        String link = "b".repeat(64);
        log.commit(new ResetSecondFactors(new UserName("anna"), link));
        log.commit(signIn("anna"));
        log.commit(new ChallengeSignIn(TOKEN, "c1"));
        log.commit(new VerifySecondFactor(TOKEN, FactorAttempt.wrong(FactorKind.PASSKEY), "192.0.2.1"));
        NewFactor app = new NewFactor(new Credential(FactorKind.TOTP, "k1", "sealed", ""), 100, "c1");
        log.commit(new EnrollSecondFactor(TOKEN, app, link, "192.0.2.1"));
        FactorAttempt code = new FactorAttempt(FactorKind.TOTP, "k1", 101, "");
        log.commit(new VerifySecondFactor(TOKEN, code, "192.0.2.1"));
        log.commit(new VerifySecondFactor(TOKEN, code, "203.0.113.9"));

        assertThat(events())
                .containsExactly(
                        "SECOND_FACTOR_RESET anna",
                        "SIGN_IN anna directory",
                        "SECOND_FACTOR_FAILED anna 192.0.2.1 passkey",
                        "SECOND_FACTOR_ADDED anna 192.0.2.1 totp",
                        "SECOND_FACTOR anna 192.0.2.1 totp",
                        "SECOND_FACTOR_FAILED anna 203.0.113.9 totp");
    }

    @Test
    void aPasswordAloneIsNoSignIn() {
        requireSecondFactor();
        log.commit(signIn("anna"));
        log.commit(exemption("192.0.2.1"));
        log.commit(exemption("10.0.0.1"));
        log.commit(exemption("10.0.0.1"));

        assertThat(events())
                .containsExactly(
                        "SECOND_FACTOR_MISSING anna directory",
                        "SECOND_FACTOR anna 10.0.0.1 network",
                        "SIGN_IN anna directory",
                        "SECOND_FACTOR anna 10.0.0.1 network");
    }

    @Test
    void anExpiredPasswordLeadsToASignInOnlyOnceItIsChanged() {
        requireSecondFactor();
        SignInClaims anna = signIn("anna").claims();
        log.commit(new CreateSignIn(TOKEN, anna.withExpiredPassword()));
        log.commit(exemption("10.0.0.1"));
        log.commit(new CreateSignIn("b".repeat(64), anna).afterPasswordChange(TOKEN));

        assertThat(events())
                .containsExactly(
                        "SECOND_FACTOR_MISSING anna directory",
                        "SECOND_FACTOR anna 10.0.0.1 network",
                        "PASSWORD_CHANGED anna directory",
                        "SIGN_IN anna directory");
    }

    private void requireSecondFactor() {
        SecondFactorPolicy policy =
                new SecondFactorPolicy(true, Optional.empty(), List.of(new AddressRange("10.0.0.0/8")), List.of());
        log.commit(new UpdateSecuritySettings(Optional.empty(), SecuritySettings.DEFAULTS.with(policy)));
    }

    private static VerifySecondFactor exemption(String address) {
        return new VerifySecondFactor(TOKEN, new FactorAttempt(FactorKind.NETWORK, address, 0, ""), address);
    }

    @Test
    void aUserEndsTheirOwnSession() {
        log.connect("anna", "desktop", "192.0.2.1");
        SessionId session = log.view().sessionsOf(new UserName("anna")).get(0).id();
        log.commit(new RequestActions(ActionTarget.of(session), ActionOrder.of(ActionKind.LOG_OFF), true));

        assertThat(events()).endsWith("END_REQUESTED anna desktop h1 log-off");
    }

    @Test
    void certificatesAreRenewedAndRefused() {
        String key = "b".repeat(64);
        log.commit(new RenewCertificate(JoinPurpose.HOST, "h1", key, log.view().now(), key, "192.0.2.7"));
        log.commit(new RedeemJoinToken(new LogPosition(2, 0), TOKEN, "h2", Optional.empty(), Optional.of(key)));

        assertThat(events()).containsExactly("RENEWAL h1 192.0.2.7 host", "ENROLLMENT_REFUSED h2 join-token-wrong");
    }

    @Test
    void aPortalLogsAUserOn() {
        log.connect("anna", "desktop", "192.0.2.1");
        SessionId session = log.view().sessionsOf(new UserName("anna")).get(0).id();
        log.commit(new RecordLogon(session, "cn:m1", true));

        assertThat(events()).endsWith("LOGON anna 192.0.2.1 desktop h1 one-time-password");
    }

    @Test
    void aRequestToSeeASessionNamesWhoAsked() {
        log.connect("anna", "desktop", "192.0.2.1");
        SessionId session = log.view().sessionsOf(new UserName("anna")).get(0).id();
        log.commit(new RecordShadow(session, "user:helga", true, ShadowOutcome.DECLINED));

        assertThat(events()).endsWith("SHADOW anna user:helga desktop h1 control-declined");
    }

    @Test
    void signInsAndTheirFailuresHaveTheClientsAddress() {
        SignInSource source = new SignInSource("203.0.113.9", "cn:m1");
        log.commit(new RecordSignInFailures(
                List.of(
                        new SignInFailure(
                                Optional.of(new UserName("Anna")), SignInFailure.Reason.WRONG_PASSWORD, source, 3),
                        new SignInFailure(Optional.empty(), SignInFailure.Reason.TOO_MANY_ATTEMPTS, source, 1)),
                40));
        log.commit(new CreateSignIn(TOKEN, signIn("anna").claims(), Optional.of(source), "", "", "", Optional.empty()));

        assertThat(events())
                .containsExactly(
                        "SIGN_IN_FAILED anna 203.0.113.9 wrong-password x3",
                        "SIGN_IN_FAILED 203.0.113.9 too-many-attempts",
                        "SIGN_IN_FAILED too-many-to-list x40",
                        "SIGN_IN anna 203.0.113.9 directory");
    }

    @Test
    void aSignInEndsWithTheHostThatVouchedForIt() {
        Optional<HostId> host = Optional.of(log.host().id());
        log.commit(new CreateSignIn(
                TOKEN,
                new SignInClaims(
                        new UserName("anna"), List.of(), SignInMethod.HOST_ACCOUNT, "", List.of(), List.of(), host)));
        log.commit(new MarkHostLost(log.host().id(), log.host().incarnation(), Duration.ofMinutes(1)));
        log.commit(new RemoveHost(log.host().id()));

        assertThat(events()).containsExactly("SIGN_IN anna host-account", "SIGN_OUT anna host-gone");
    }

    @Test
    void aSignInEndsWhenItsHostMoves() {
        Optional<HostId> host = Optional.of(log.host().id());
        log.commit(new CreatePool(new PoolId("lab"), "", PoolSettings.DEFAULTS));
        log.commit(new CreateSignIn(
                TOKEN,
                new SignInClaims(
                        new UserName("anna"), List.of(), SignInMethod.HOST_ACCOUNT, "", List.of(), List.of(), host)));
        log.commit(new MarkHostLost(log.host().id(), log.host().incarnation(), Duration.ofMinutes(1)));
        log.commit(new MoveHost(log.host().id(), new PoolId("lab")));

        assertThat(events()).containsExactly("SIGN_IN anna host-account", "SIGN_OUT anna host-gone");
    }

    @Test
    void aSignInByCertificateEndsWhenTheCaIsRotated() {
        NewAuthorities authorities = new NewAuthorities("1a".repeat(32), "2b".repeat(32));
        log.commit(new CreateSignIn(
                TOKEN,
                new SignInClaims(
                        new UserName("anna"),
                        List.of(),
                        SignInMethod.CALLER,
                        "",
                        List.of("cn:anna"),
                        List.of("3c".repeat(32)),
                        Optional.empty())));
        log.commit(new StartRotation());
        log.commit(new ProposeAuthorities(authorities));
        log.commit(new AdvanceRotation(authorities, RotationPhase.TRUST));
        log.commit(new AdvanceRotation(authorities, RotationPhase.BROKERS));

        assertThat(events()).last().isEqualTo("SIGN_OUT anna ca-rotated");
    }

    @Test
    void aSignInThatMakesRoomIsSignedOutUnlessItHadExpired() {
        log.commit(signIn("bert"));
        log.elapse(Duration.ofDays(2));
        for (int number = 0; number <= Limits.SIGN_INS_OF_USER; number++) {
            log.commit(
                    new CreateSignIn("%064x".formatted(number), signIn("anna").claims()));
        }

        assertThat(events())
                .filteredOn(event -> event.startsWith("SIGN_OUT"))
                .containsExactly("SIGN_OUT anna too-many-sign-ins");
    }

    @Test
    void signingInAndOut() {
        log.commit(signIn("Anna"));
        log.commit(new DeleteSignIn(TOKEN));
        log.commit(new DeleteSignIn(TOKEN));
        log.commit(signIn("bert"));
        log.commit(new SignOutUser(new UserName("bert")));
        log.commit(new SignOutUser(new UserName("carl")));

        assertThat(events())
                .containsExactly(
                        "SIGN_IN anna directory", "SIGN_OUT anna", "SIGN_IN bert directory", "SIGN_OUT bert by-staff");
    }

    @Test
    void aFailedLogonHasItsCauseAndCountsOnceThoughItIsReportedTwice() {
        Answer.Granted granted = (Answer.Granted)
                log.commit(SampleLog.launch("anna", "desktop", "192.0.2.1")).reply();
        for (String reason : List.of("no_account", "host_closed")) {
            log.commit(new ReportLogon(
                    granted.session(),
                    granted.fence(),
                    LogonOutcome.NO_RESPONSE,
                    PortalReason.toDetail(reason),
                    Optional.empty()));
        }

        assertThat(events())
                .containsExactly(
                        "LAUNCH anna 192.0.2.1 desktop h1 new-session",
                        "LOGON_FAILED anna 192.0.2.1 desktop h1 no-account");
    }
}
