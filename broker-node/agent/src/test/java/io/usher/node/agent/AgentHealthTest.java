package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.security.UserName;
import io.usher.node.agent.health.CheckResult;
import io.usher.node.agent.health.HealthCheck;
import io.usher.node.agent.logon.FakeAccounts;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.logon.TlsSessionHost;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.XrdpStatus;
import io.usher.proto.v1.ConnectRequest.MessageCase;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.HealthProblem;
import io.usher.proto.v1.HealthProblem.Cause;
import io.usher.proto.v1.LogonCause;
import io.usher.proto.v1.LogonOutcome;
import io.usher.proto.v1.PrepareLogonRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the brokers learn about checks and logons. */
@Timeout(30)
class AgentHealthTest {

    private static final Map<String, Duration> ALICE_FROM_NOW_ON = Map.of("Alice", Duration.ofDays(100_000));
    private static final CheckResult DOWN = CheckResult.failed(Cause.CAUSE_SESSION_MANAGER_DOWN, "not running");

    private final AgentFixture fixture = new AgentFixture();
    private volatile CheckResult result = CheckResult.passed("fine");

    @BeforeEach
    void start() {
        fixture.startAnewWith(new HealthCheck("session manager", Duration.ofDays(1), DOWN, () -> result));
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void checksAgainWhenADaemonChangesAndClosesThePortalThatWaitsInVain() {
        CompletableFuture<Void> closed = logOnFromPortal();
        result = DOWN;
        fixture.xrdpStatus = new XrdpStatus(Set.of(18L), false, Map.of(), Map.of(), Map.of(), Map.of());

        await().until(closed::isDone);
        awaitOutcome(LogonOutcome.LOGON_OUTCOME_NO_DESKTOP);
        assertThat(fixture.current().lastInventory().getHealth().getProblems(0).getDetail())
                .isEqualTo("not running");
        assertThat(fixture.current().lastInventory().getEntriesList()).isEmpty();
    }

    @Test
    void closesAPortalWhosePasswordIsRefused() {
        fixture.stopClock();
        CompletableFuture<Void> closed = logOnFromPortal();
        fixture.xrdpStatus = new XrdpStatus(Set.of(), true, Map.of(), Map.of(), ALICE_FROM_NOW_ON, Map.of());
        awaitObservations();
        assertThat(closed).as("the refusal may be that of someone else").isNotDone();
        fixture.passTo(Duration.ofSeconds(3));

        await().until(closed::isDone);
        awaitOutcome(LogonOutcome.LOGON_OUTCOME_DENIED);
    }

    @Test
    void letsTheUserOfAnRdpClientTypeAgainAndReportsTheDesktopThatLasts() {
        fixture.xrdpStatus = new XrdpStatus(Set.of(), true, Map.of(), Map.of(), ALICE_FROM_NOW_ON, Map.of());
        CompletableFuture<Void> closed = logOn();
        fixture.sleep(Duration.ofSeconds(3));
        awaitOutcome(LogonOutcome.LOGON_OUTCOME_DENIED);
        fixture.sessions.arrive(new UserName("alice"));
        awaitObservations();
        fixture.sleep(Duration.ofSeconds(5));

        awaitOutcome(LogonOutcome.LOGON_OUTCOME_DENIED, LogonOutcome.LOGON_OUTCOME_SUCCEEDED);
        assertThat(closed).isNotDone();
    }

    @Test
    void aMissingHomeIsNamedForAnRdpClientAndDoesNotCountAgainstTheHost() throws IOException {
        FakeAccounts accounts = new FakeAccounts("alice");
        accounts.withoutHome.add("alice");
        try (TlsSessionHost xrdp = new TlsSessionHost()) {
            LogonAnswers logons = new LogonAnswers(
                    xrdp.certificate(fixture::now), Optional.of(accounts), Optional.empty(), Optional.empty(), false);
            fixture.startAnewWith(
                    new HealthCheck("any", Duration.ofDays(1), DOWN, () -> result),
                    Optional.of(logons.with(logon -> {})));
            fixture.awaitLease();
            fixture.answerRedemptions(FakeBroker.entryFor("alice"));
            Entry.Granted entry = (Entry.Granted) fixture.admit(AgentFixture.ticket(100));
            fixture.connect(entry.session());
            fixture.unserved.putAll(ALICE_FROM_NOW_ON);
            fixture.leave(entry, true);
            awaitObservations();
            fixture.sleep(Duration.ofSeconds(3));

            awaitOutcome(LogonOutcome.LOGON_OUTCOME_NO_RESPONSE);
            assertThat(fixture.current().heard(MessageCase.INVENTORY))
                    .flatMap(message -> message.getInventory().getHealth().getLogonsList())
                    .allMatch(logon -> logon.getCause() == LogonCause.LOGON_CAUSE_NO_HOME);
        }
    }

    @Test
    void aMissingMountClosesTheHostAtEveryLevelAndToTicketsThatAreUnderWay() {
        loseTheMount();

        assertThat(fixture.current().lastInventory().getHealth().getProblems(0))
                .returns(Cause.CAUSE_NOT_SET_UP, HealthProblem::getCause)
                .returns(Cause.CAUSE_NOT_MOUNTED, HealthProblem::getExactCause);
        assertThat(fixture.admit(AgentFixture.ticket(100))).isEqualTo(new Entry.Denied("not_mounted"));
        awaitOutcome(LogonOutcome.LOGON_OUTCOME_NO_RESPONSE);
    }

    @Test
    void aUserReturnsToHerDesktopDespiteAMissingMount() {
        var _ = logOn();
        fixture.sessions.arrive(new UserName("alice"));
        loseTheMount();

        assertThat(fixture.admit(AgentFixture.ticket(101))).isInstanceOf(Entry.Granted.class);
    }

    private void loseTheMount() {
        result = CheckResult.failed(Cause.CAUSE_NOT_MOUNTED, "/home is not mounted");
        fixture.xrdpStatus = new XrdpStatus(Set.of(18L), true, Map.of(), Map.of(), Map.of(), Map.of());
        await().until(() -> fixture.current().lastInventory().getHealth().getProblemsCount() > 0);
    }

    @ParameterizedTest
    @CsvSource({"true, false, 1", "true, true, 0", "false, false, 0"})
    void tellsOnlyTheUserOfAnRdpClientThatFilesAreDeleted(boolean deletesFiles, boolean isTab, int messages) {
        fixture.answerRedemptions(FakeBroker.entryFor("alice").toBuilder()
                .setDeletesFiles(deletesFiles)
                .build());
        var _ = isTab ? logOnFromPortal() : logOn();
        fixture.sessions.arrive(new UserName("alice"));
        awaitObservations();
        fixture.sleep(Duration.ofSeconds(5));
        awaitObservations();

        assertThat(fixture.sessions.messages())
                .hasSize(messages)
                .allMatch(shown -> shown.text().contains("deleted"));
    }

    @Test
    void reportsAnRdpServerThatDoesNotRespond() {
        fixture.turnAway(AgentFixture.ticket(100));

        awaitOutcome(LogonOutcome.LOGON_OUTCOME_NO_RESPONSE);
    }

    @Test
    void admitsNoSecondClientToADesktopThatOutlivedItsSessionManager() throws SessionSourceException {
        var _ = logOn();
        fixture.sessions.arrive(new UserName("alice"));
        fixture.xrdpStatus = new XrdpStatus(
                Set.of(), true, Map.of(fixture.sessions.keys().get(0), 10), Map.of(), Map.of(), Map.of());
        awaitObservations();

        assertThat(fixture.admit(AgentFixture.ticket(101))).isEqualTo(new Entry.Denied("desktop_orphaned"));
    }

    @Test
    void keepsAPortalWhoseUserOthersHaveNamedInTheLog() {
        fixture.stopClock();
        fixture.sessions.disconnect(fixture.sessions.arrive(new UserName("alice")));
        awaitObservations();
        CompletableFuture<Void> closed = logOnFromPortal();
        fixture.xrdpStatus =
                new XrdpStatus(Set.of(), true, Map.of(), ALICE_FROM_NOW_ON, ALICE_FROM_NOW_ON, ALICE_FROM_NOW_ON);
        fixture.passTo(Duration.ofSeconds(3));
        awaitObservations();
        assertThat(closed).isNotDone();
    }

    @Test
    void admitsFewClientsOfOneSessionUntilAPortalReplacesThem() {
        Entry.Granted entry = (Entry.Granted) fixture.admit(AgentFixture.ticket(98));
        List<CompletableFuture<Void>> idle = Stream.generate(
                        () -> fixture.connect(entry.session()).toCompletableFuture())
                .limit(Presence.MAX_CLIENTS)
                .toList();
        assertThat(fixture.admit(AgentFixture.ticket(99))).isEqualTo(new Entry.Denied("too_many_clients"));

        CompletableFuture<Void> tab = logOnFromPortal();
        await().until(() -> idle.stream().allMatch(CompletableFuture::isDone));
        assertThat(tab).isNotDone();
    }

    private CompletableFuture<Void> logOnFromPortal() {
        fixture.current()
                .say(ConnectResponse.newBuilder()
                        .setQuestion(ConnectResponse.Question.newBuilder()
                                .setPrepareLogon(
                                        PrepareLogonRequest.newBuilder().setSession("sessions/s-50-0")))
                        .build());
        fixture.awaitHeard(MessageCase.ANSWER);
        return logOn();
    }

    private CompletableFuture<Void> logOn() {
        Entry.Granted entry = (Entry.Granted) fixture.admit(AgentFixture.ticket(100));
        return fixture.connect(entry.session()).toCompletableFuture();
    }

    private void awaitObservations() {
        int looks = fixture.looks.get();
        await().until(() -> fixture.looks.get() > looks + 3);
    }

    private void awaitOutcome(LogonOutcome... expected) {
        await().untilAsserted(() -> assertThat(Stream.of(fixture.broker, fixture.other)
                        .flatMap(broker -> broker.heard(MessageCase.INVENTORY).stream())
                        .flatMap(message -> message.getInventory().getHealth().getLogonsList().stream())
                        .map(logon -> logon.getOutcome()))
                .containsOnly(expected));
    }
}
