package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.util.Durations;
import io.usher.core.command.ReviewNotificationRule;
import io.usher.core.command.SetNotificationRule;
import io.usher.core.command.UpdateHost;
import io.usher.core.command.UpdatePool;
import io.usher.core.forecast.ConditionNow;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.Timetable;
import io.usher.core.model.security.Role;
import io.usher.core.state.BrokerView;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.node.api.health.HealthWarnings;
import io.usher.node.api.mapping.HealthMapping;
import io.usher.node.condition.Condition;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.Inventory;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.HealthProblem;
import io.usher.proto.v1.HealthProblem.Cause;
import io.usher.proto.v1.HealthReport;
import io.usher.proto.v1.HomeLocation;
import io.usher.proto.v1.HostHealth;
import io.usher.proto.v1.HostHealthServiceGrpc;
import io.usher.proto.v1.LogonOutcome;
import io.usher.proto.v1.ReportLogonRequest;
import io.usher.proto.v1.ReportLogonResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What gateways, clients and agents report about logons, and what administrators then see. */
@Timeout(30)
class HostHealthGrpcTest {

    private final ApiFixture api = new ApiFixture().furnish();
    private final FakeAgent agent = new FakeAgent(api);

    @BeforeEach
    void twoHosts() {
        agent.register("a1");
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void aGatewayEjectsAHostAndWaitsUntilItsUserIsFree() throws Exception {
        Future<ReportLogonResponse> response = report(assign("anna"), LogonOutcome.LOGON_OUTCOME_UNREACHABLE);
        assertThat(response).isNotDone();
        voidTickets();

        assertThat(response.get().getReleased()).isTrue();
        assertThat(response.get().getCause()).isEqualTo(Cause.CAUSE_UNREACHABLE);
        assertThat(health().hasRetryTime()).isTrue();
        assertThat(assign("anna").getHost()).isEqualTo("hosts/h1");
        assertThat(assign("ben").getHost()).isEqualTo("hosts/h1");
    }

    @Test
    void aClientAffectsOnlyItsOwnUser() throws Exception {
        Assignment assignment = assign("anna");
        actAs("ben", Role.CLIENT);
        assertThatThrownBy(report(assignment, LogonOutcome.LOGON_OUTCOME_UNREACHABLE)::get)
                .hasMessageContaining("SESSION_NOT_FOUND");
        actAs("anna", Role.CLIENT);
        report(assignment, LogonOutcome.LOGON_OUTCOME_SUCCEEDED).get();
        Future<ReportLogonResponse> response = report(assignment, LogonOutcome.LOGON_OUTCOME_UNREACHABLE);
        voidTickets();

        assertThat(response.get().getReleased()).isTrue();
        assertThat(assign("anna").getHost()).isEqualTo("hosts/h1");
        actAs("root", Role.ADMIN);
        assertThat(health())
                .isEqualTo(HostHealth.newBuilder()
                        .setState(HostHealth.State.STATE_HEALTHY)
                        .build());
    }

    @Test
    void aProgramWithTheRoleGatewayMovesItsUserButDoesNotSpeakForTheHost() throws Exception {
        Assignment assignment = assign("anna");
        api.actAs(new Caller(Identity.ofCredential("kiosk"), Set.of(Role.GATEWAY), "10.1.2.3"));
        Future<ReportLogonResponse> response = report(assignment, LogonOutcome.LOGON_OUTCOME_UNREACHABLE);
        voidTickets();

        assertThat(response.get().getReleased()).isTrue();
        actAs("root", Role.ADMIN);
        assertThat(health())
                .isEqualTo(HostHealth.newBuilder()
                        .setState(HostHealth.State.STATE_HEALTHY)
                        .build());
    }

    @Test
    void showsTheLogonTimeAndRefusesNonsense() throws Exception {
        report(assign("anna"), LogonOutcome.LOGON_OUTCOME_SUCCEEDED).get();

        assertThat(health().getLogonDuration()).isEqualTo(Durations.fromMillis(1_200));
        assertThatThrownBy(report(Assignment.getDefaultInstance(), LogonOutcome.LOGON_OUTCOME_UNSPECIFIED)::get)
                .hasMessageContaining("INVALID_ARGUMENT");
    }

    @Test
    void commitsAFailedCheckOnceAndNamesHostCauseAndRemedy() {
        HealthReport.Builder full = HealthReport.newBuilder()
                .addProblems(
                        HealthProblem.newBuilder().setCause(Cause.CAUSE_DISK).setDetail("/home is full"))
                .addProblems(HealthProblem.newBuilder().setCauseValue(99));
        say(Inventory.newBuilder().setEpoch(1).setHealth(full));
        LogPosition committed = read(BrokerView::applied);
        say(Inventory.newBuilder().setEpoch(2).setHealth(full));

        assertThat(read(BrokerView::applied)).isEqualTo(committed);
        String warning =
                "host a1 is unhealthy: /home is full; free space there, or repair the file system or its server";
        assertThat(Condition.texts(read(HealthWarnings::of))).containsExactly(warning);
        assertThat(notification()).isEqualTo("unhealthy: 1 host of site test is unhealthy (a1); " + warning);

        say(Inventory.newBuilder().setEpoch(3).setHealth(HealthReport.getDefaultInstance()));
        assertThat(health().getState()).isEqualTo(HostHealth.State.STATE_RECOVERING);
    }

    @Test
    void aHostThatIsNotSetUpIsUnhealthy() {
        HealthReport.Builder report = HealthReport.newBuilder()
                .addProblems(HealthProblem.newBuilder()
                        .setCause(Cause.CAUSE_NOT_SET_UP)
                        .setDetail("removed"));
        say(Inventory.newBuilder().setEpoch(1).setHealth(report));
        assertThat(health().getProblems(0).getCause()).isEqualTo(Cause.CAUSE_NOT_SET_UP);
        assertThat(health().getProblems(0).getRemedy()).contains("usher host setup");
    }

    @Test
    void aMissingMountHasItsOwnCauseOnceTheLevelAllowsIt() {
        HealthReport report = HealthReport.newBuilder()
                .addProblems(HealthProblem.newBuilder()
                        .setCause(Cause.CAUSE_NOT_SET_UP)
                        .setExactCause(Cause.CAUSE_NOT_MOUNTED))
                .setHomes(HomeLocation.HOME_LOCATION_LOCAL)
                .setRestartNeeded(true)
                .addCrashedSessions("sessions/s-1-0")
                .build();
        var duringUpgrade = HealthMapping.toReport(report, FeatureLevel.FLOOR);
        assertThat(duringUpgrade.needs()).isLessThanOrEqualTo(FeatureLevel.FLOOR);
        assertThat(duringUpgrade.problems())
                .singleElement()
                .matches(problem -> problem.cause().isConclusive());

        say(Inventory.newBuilder().setEpoch(1).setHealth(report));
        assertThat(health().getProblems(0).getCause()).isEqualTo(Cause.CAUSE_NOT_MOUNTED);
        assertThat(health().getHomes()).isEqualTo(HomeLocation.HOME_LOCATION_LOCAL);
    }

    @Test
    void aHostThatNeedsARestartIsNamedAndStaysHealthy() {
        say(Inventory.newBuilder()
                .setEpoch(1)
                .setHealth(HealthReport.newBuilder().setRestartNeeded(true)));

        assertThat(health().getState()).isEqualTo(HostHealth.State.STATE_HEALTHY);
        assertThat(Condition.texts(read(HealthWarnings::of)))
                .singleElement()
                .asString()
                .startsWith("xrdp on a1 still runs");
    }

    @Test
    void aPoolThatWouldResetUsersFilesIsNamedUntilTheyAreElsewhere() {
        Host host = read(view -> view.host(new HostId("a1")).orElseThrow());
        Optional<Machine> machine = Optional.of(new Machine("kvm:a1"));
        api.broker.apply(
                new UpdateHost(host.id(), Optional.empty(), host.settings().withMachine(machine)));
        PowerPolicy resets =
                new PowerPolicy(false, 0, 0, Duration.ZERO, Duration.ofMinutes(1), true, false, Timetable.NONE);
        api.broker.apply(new UpdatePool(host.pool(), Optional.empty(), "", PoolSettings.DEFAULTS.with(resets)));
        assertThat(Condition.texts(read(HealthWarnings::of)))
                .singleElement()
                .asString()
                .contains("does not delete or reset a1", "--disposable-homes true");

        say(Inventory.newBuilder()
                .setEpoch(1)
                .setHealth(HealthReport.newBuilder().setHomes(HomeLocation.HOME_LOCATION_REMOTE)));
        assertThat(read(HealthWarnings::of)).isEmpty();
    }

    private String notification() {
        NotificationRuleId rule = new NotificationRuleId("unhealthy");
        NotificationCondition condition =
                new NotificationCondition(NotificationMeasure.UNHEALTHY_HOSTS, Optional.empty(), 0, Duration.ZERO);
        api.broker.apply(new SetNotificationRule(rule, condition));
        api.broker.apply(new ReviewNotificationRule(rule));
        return read(view -> new NotificationMessages(new SiteId("test"), new BrokerId("b1"))
                .of(view.notifications().latest().iterator().next(), ConditionNow.of(view, condition))
                .text());
    }

    private void voidTickets() {
        say(Inventory.newBuilder()
                .setEpoch(1)
                .setOrdersDone(read(BrokerView::applied).toString()));
    }

    private void say(Inventory.Builder inventory) {
        agent.say(ConnectRequest.newBuilder().setInventory(inventory).build());
    }

    private void actAs(String name, Role role) {
        api.actAs(new Caller(
                new Identity(List.of("cn:" + name), name, List.of(name), List.of()), Set.of(role), "10.1.2.3"));
    }

    private <T> T read(Function<BrokerView, T> query) {
        return api.broker
                .read(Freshness.STALE, Deadline.after(Duration.ofSeconds(5)), query)
                .toCompletableFuture()
                .join()
                .value();
    }

    private HostHealth health() {
        return api.hosts()
                .getHost(GetHostRequest.newBuilder().setName("hosts/a1").build())
                .getHost()
                .getHealth();
    }

    private Assignment assign(String user) {
        return api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser(user)
                        .setResource("resources/desk")
                        .build())
                .getAssignment();
    }

    private Future<ReportLogonResponse> report(Assignment assignment, LogonOutcome outcome) {
        return HostHealthServiceGrpc.newFutureStub(api.channel)
                .reportLogon(ReportLogonRequest.newBuilder()
                        .setSession(assignment.getSession())
                        .setFence(assignment.getFence())
                        .setOutcome(outcome)
                        .setDuration(Durations.fromMillis(1_200))
                        .build());
    }
}
