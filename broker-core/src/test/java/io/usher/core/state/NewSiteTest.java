package io.usher.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.Broker;
import io.usher.core.command.Answer.Granted;
import io.usher.core.command.Answer.InventoryTaken;
import io.usher.core.command.Answer.LeasesExpired;
import io.usher.core.command.AssignSession;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateBinding;
import io.usher.core.command.CreatePool;
import io.usher.core.command.CreateResource;
import io.usher.core.command.CreateSchedule;
import io.usher.core.command.EndSession;
import io.usher.core.command.ExpireLeases;
import io.usher.core.command.FoundSite;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.Reply;
import io.usher.core.command.ReportInventory;
import io.usher.core.command.RequestActions;
import io.usher.core.command.RunScheduleStep;
import io.usher.core.command.UpdateHost;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.ActionOrder;
import io.usher.core.model.host.ActionTarget;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.pool.SessionTimeouts;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleAction;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.schedule.ScheduleProgress;
import io.usher.core.model.schedule.ScheduleSettings;
import io.usher.core.model.schedule.ScheduleStep;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.digest.StateDigest;
import io.usher.core.transcript.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A site that begins with the state of another one. */
class NewSiteTest {

    private static final PoolId POOL = new PoolId("office");
    private static final ResourceId DESK = new ResourceId("desk");
    private static final SiteId NEW = new SiteId("new");
    private static final long LATER = 1_000_000;
    private static final LogTime NOW = new LogTime(1_000);

    private static final HostId HOST = new HostId("h1");
    private static final UserName ANN = new UserName("ann");

    private LogTime now = NOW;
    private Broker broker = Broker.empty();
    private long index;

    NewSiteTest() {
        apply("1", new FoundSite(new SiteId("old"), "Old", SiteSettings.DEFAULTS));
        apply("2", new CreatePool(POOL, "", PoolSettings.DEFAULTS));
        apply("3", new RegisterHost(new HostId("h1"), POOL, "agent", "h1:3389", HostSettings.DEFAULTS));
        apply(
                "4",
                new CreateResource(
                        DESK,
                        ResourceKind.DESKTOP,
                        new ResourceSettings("", ResourceState.ENABLED, "", List.of(POOL), "")));
    }

    @Test
    void bringsUsersBackToTheirSessionsUnderHigherFences() {
        Granted before = (Granted) apply("5", assign());

        beginAnew();
        Granted after = (Granted) apply("6", assign());

        assertThat(after.session()).isEqualTo(before.session());
        assertThat(after.fence().position().index()).isGreaterThan(LATER);
        assertThat(broker.view().site().orElseThrow().id()).isEqualTo(NEW);
    }

    @Test
    void bringsUsersBackBeforeTheirHostsHaveToldWhatTheyRun() {
        raiseLevel();
        Granted before = (Granted) apply("5", assign());
        show(ObservedState.ACTIVE);

        beginAnew();
        Granted after = (Granted) apply("6", assign());

        assertThat(after.session()).isEqualTo(before.session());
        assertThat(show(ObservedState.DISCONNECTED).orders()).isEmpty();
        assertThat(broker.view().session(after.session()).orElseThrow().state()).isEqualTo(SessionState.DISCONNECTED);
    }

    /** They may have worked meanwhile, and have left only just now. */
    @Test
    void logsNobodyOffForTimeSinceTheBackup() {
        raiseLevel();
        SessionTimeouts minute = new SessionTimeouts(OptionalInt.empty(), OptionalInt.of(60));
        HostSettings settings = new HostSettings(HostPolicy.INHERITED.with(minute), LogonControl.ENABLED, "");
        apply("5", new UpdateHost(HOST, Optional.empty(), settings));
        show(ObservedState.DISCONNECTED);

        beginAnew();
        now = now.plus(Duration.ofHours(1));
        show(ObservedState.DISCONNECTED);

        assertThat(loggedOff()).isZero();
        now = now.plus(Duration.ofMinutes(1));
        assertThat(loggedOff()).isOne();
    }

    @Test
    void logsNobodyOffWhoMayHaveTakenOverWhatWasBegunAhead() {
        raiseLevel();
        apply("5", new AssignSession(ANN, DESK, ClientInfo.UNKNOWN, List.of(), Optional.empty(), true));
        show(ObservedState.ACTIVE);

        beginAnew();
        now = now.plus(Duration.ofHours(1));
        show(ObservedState.ACTIVE);

        assertThat(loggedOff()).isZero();
    }

    @Test
    void countsHostsOfTheirOwnAsUsedUntilTheBackup() {
        apply("5", new CreateBinding(POOL, HOST, new BindingOwner(DedicationMode.USER, ANN.value())));
        now = now.plus(Duration.ofHours(1));
        apply("6", assign());

        beginAnew();

        assertThat(broker.image().bindings()).extracting(HostBinding::used).containsExactly(now);
    }

    /** What the agent of the host tells of Ann's session. */
    private InventoryTaken show(ObservedState state) {
        return (InventoryTaken) apply(
                "shown-" + index,
                new ReportInventory(
                        HOST,
                        broker.view().host(HOST).orElseThrow().registration().incarnation(),
                        index,
                        LogPosition.NONE,
                        List.of(new InventoryEntry("10", Optional.empty(), ANN, state))));
    }

    private int loggedOff() {
        return ((LeasesExpired) apply("expired-" + index, new ExpireLeases(100))).loggedOff();
    }

    private void raiseLevel() {
        apply("level", new RaiseFeatureLevel(FeatureLevel.REVISED_DECISIONS));
    }

    @Test
    void remembersNoAnswerOfTheOldSite() {
        Granted before = (Granted) apply("5", assign());

        beginAnew();
        Granted after = (Granted) apply("5", assign());

        assertThat(after.session()).isEqualTo(before.session());
        assertThat(after.fence()).as("a new answer").isNotEqualTo(before.fence());
    }

    @Test
    void leavesOrdersToSessionsBehind() {
        Granted granted = (Granted) apply("5", assign());
        apply("6", new RequestActions(ActionTarget.of(granted.session()), ActionOrder.of(ActionKind.RESET)));
        assertThat(broker.image().actions()).hasSize(1);

        beginAnew();

        assertThat(broker.image().actions()).isEmpty();
        assertThat(broker.image().brokers()).isEmpty();
        assertThat(apply("7", assign()))
                .isInstanceOfSatisfying(
                        Granted.class, again -> assertThat(again.session()).isEqualTo(granted.session()));
    }

    /** By now the user may have another session there, which would be taken for the one to be ended. */
    @Test
    void leavesBehindWhatLostHostsHadYetToEnd() {
        HostId host = new HostId("h1");
        Granted granted = (Granted) apply("5", assign());
        apply("6", new MarkHostLost(host, granted.incarnation(), Duration.ofSeconds(12)));
        apply("7", new EndSession(granted.session()));
        assertThat(broker.view().endedSessionsOn(host)).hasSize(1);

        beginAnew();

        assertThat(broker.view().endedSessionsOn(host)).isEmpty();
        assertThat(broker.view().session(granted.session())).isPresent();
    }

    /** It may be the middle of the day by now. */
    @Test
    void letsUsersInAgainAndDoesNothingElseOfMaintenanceThatWasUnderWay() {
        plan("night", ScheduleAction.DRAIN, ScheduleAction.LOG_OFF, ScheduleAction.REBOOT, ScheduleAction.ENABLE);
        plan("weekly", ScheduleAction.DRAIN_UNTIL_RESTART, ScheduleAction.REBOOT);
        plan("later", ScheduleAction.LOG_OFF);

        beginAnew();

        assertThat(broker.view().schedules())
                .extracting(Schedule::progress)
                .containsExactly(
                        ScheduleProgress.NONE, new ScheduleProgress(NOW, 3, false), new ScheduleProgress(NOW, 1, true));
    }

    @Test
    void opensTheBatchOfARollingScheduleAndTakesNoOther() {
        Stage stage = Stage.empty();
        stage.tell("FoundSite id=main");
        stage.tell("CreatePool id=desks");
        stage.tell("RegisterHost id=h1 pool=desks agentInstance=first endpoint=h1:3389");
        stage.tell("RegisterHost id=h2 pool=desks agentInstance=first endpoint=h2:3389");
        stage.tell("CreateSchedule id=patch pool=desks recurrence=* zone=UTC batchSize=1"
                + " steps=[{offset=0s action=DRAIN} {offset=0s action=LOG_OFF} {offset=0s action=ENABLE}]");
        stage.tell("+1s RunScheduleStep id=patch created=5-0 occurrence=1s step=0");
        broker = Broker.restore(stage.image());
        now = broker.view().now();
        ScheduleId id = new ScheduleId("patch");

        beginAnew();
        apply("enable", new RunScheduleStep(id, new LogPosition(5, 0), now, 2));
        apply("go-on", new RunScheduleStep(id, new LogPosition(5, 0), now, 3));

        assertThat(broker.view().hosts()).allMatch(host -> host.settings().logonControl() == LogonControl.ENABLED);
        assertThat(broker.view().schedule(id).orElseThrow().progress().givenUp())
                .isTrue();
    }

    /** Begins what has more than one step. */
    private void plan(String id, ScheduleAction... actions) {
        List<ScheduleStep> steps = Stream.of(actions)
                .map(action -> new ScheduleStep(Duration.ZERO, action))
                .toList();
        ScheduleId schedule = new ScheduleId(id);
        apply(id, new CreateSchedule(schedule, new ScheduleSettings(POOL, Optional.of(NOW), "", "", steps, true)));
        if (steps.size() > 1) {
            apply(id + "-0", new RunScheduleStep(schedule, new LogPosition(index, 0), NOW, 0));
        }
    }

    @Test
    void refusesALogThatDoesNotGoForward() {
        assertThatThrownBy(() -> broker.image().asNewSite(NEW, index))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("behind revision " + index);
    }

    private void beginAnew() {
        StateImage begin = broker.image().asNewSite(NEW, LATER);
        broker = Broker.restore(begin);
        assertThat(StateDigest.of(broker.image())).isEqualTo(StateDigest.of(begin));
        index = LATER;
    }

    private Reply apply(String request, Command command) {
        CommandContext context =
                new CommandContext(new LogPosition(++index, 0), now, Optional.of(new RequestId(request)));
        return broker.apply(context, command).reply();
    }

    private static AssignSession assign() {
        return new AssignSession(new UserName("ann"), DESK, ClientInfo.UNKNOWN);
    }
}
