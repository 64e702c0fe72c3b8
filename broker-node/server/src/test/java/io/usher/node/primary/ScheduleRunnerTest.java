package io.usher.node.primary;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.usher.core.command.Command;
import io.usher.core.command.CreateSchedule;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RunScheduleStep;
import io.usher.core.command.UpdateSchedule;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleAction;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.schedule.ScheduleSettings;
import io.usher.core.model.schedule.ScheduleStep;
import io.usher.node.api.mapping.ScheduleOutlook;
import io.usher.node.replication.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Maintenance starts when it is due, each step once, whichever broker leads. */
class ScheduleRunnerTest {

    private static final ScheduleId NIGHT = new ScheduleId("night");
    private static final ScheduleStep DRAIN = new ScheduleStep(Duration.ZERO, ScheduleAction.DRAIN);
    private static final ScheduleStep ENABLE = new ScheduleStep(Duration.ofMinutes(30), ScheduleAction.ENABLE);
    private static final ScheduleStep WARN =
            new ScheduleStep(Duration.ofMinutes(-10), ScheduleAction.MESSAGE, "", "We close.");

    private final SiteFixture site = new SiteFixture();
    private final ScheduleRunner runner = new ScheduleRunner(site.term, site.broker);

    ScheduleRunnerTest() {
        site.register("h1");
    }

    @Test
    void startsOnceAndCarriesOutEachStepWhenItIsDue() {
        LogTime start = now().plus(Duration.ofMinutes(10));
        plan(Optional.of(start), "");

        runner.tick();
        assertThat(site.term.proposed()).isEmpty();

        site.elapse(Duration.ofMinutes(10));
        runner.tick();
        runner.tick();
        assertThat(site.term.proposed()).containsExactly(step(start, 0));
        assertThat(control()).isEqualTo(LogonControl.DRAIN);

        site.elapse(Duration.ofMinutes(30));
        runner.tick();
        runner.tick();
        assertThat(site.term.proposed()).containsExactly(step(start, 0), step(start, 1));
        assertThat(control()).isEqualTo(LogonControl.ENABLED);
    }

    @Test
    void startsAgainWheneverTheExpressionSays() {
        plan(Optional.empty(), "0 * * * *");

        for (int minute = 0; minute < 24 * 60; minute++) {
            site.elapse(Duration.ofMinutes(1));
            runner.tick();
        }

        assertThat(starts())
                .hasSize(24)
                .doesNotHaveDuplicates()
                .allMatch(start -> start.epochMillis() % 3_600_000 == 0);
    }

    @Test
    void proposesNothingWhileABatchIsAwaited() {
        LogTime start = now().plus(Duration.ofMinutes(10));
        List<ScheduleStep> reboot = List.of(new ScheduleStep(Duration.ZERO, ScheduleAction.REBOOT));
        site.broker.apply(new CreateSchedule(
                NIGHT, new ScheduleSettings(new PoolId("office"), Optional.of(start), "", "UTC", reboot, false, 1)));
        site.elapse(Duration.ofMinutes(10));
        runner.tick();

        site.elapse(Duration.ofMinutes(30).minusMillis(1));
        runner.tick();
        assertThat(site.term.proposed()).containsExactly(step(start, 0));

        site.elapse(Duration.ofMillis(1));
        runner.tick();
        runner.tick();
        assertThat(site.term.proposed()).containsExactly(step(start, 0), step(start, 1));
        assertThat(new ScheduleOutlook(now(), 0, 0).of(schedule()).getWarningsList())
                .singleElement()
                .asString()
                .startsWith("its latest run was aborted after batch 1: h1 did not come back in time");
    }

    /** The next primary proposes what the one that died proposed in the same second. */
    @Test
    void isDoneOnceThoughTwoPrimariesProposeIt() {
        LogTime start = now().plus(Duration.ofMinutes(10));
        plan(Optional.of(start), "");
        site.elapse(Duration.ofMinutes(10));
        Optional<RunScheduleStep> seenByTheNext = runner.due(schedule(), now());
        runner.tick();
        long revision = site.host("h1").changed().index();

        Command again = seenByTheNext.orElseThrow();
        assertThat(site.term
                        .propose(again, Deadline.after(Duration.ofSeconds(1)))
                        .toCompletableFuture()
                        .join()
                        .reply())
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.reason()).isEqualTo(RefusalReason.STEP_NOT_NEXT));

        assertThat(site.host("h1").changed().index()).isEqualTo(revision);
    }

    @Test
    void leavesOutWhatNobodyBeganInTime() {
        LogTime start = now().plus(Duration.ofMinutes(10));
        plan(Optional.of(start), "");

        site.elapse(Duration.ofMinutes(10).plus(ScheduleRunner.LATEST).plusMillis(1));
        runner.tick();

        assertThat(site.term.proposed()).isEmpty();
        assertThat(control()).isEqualTo(LogonControl.ENABLED);
    }

    @Test
    void beginsWithAStepThatIsDueLongAfterTheStart() {
        LogTime start = now().plus(Duration.ofMinutes(10));
        plan(Optional.of(start), "", ENABLE);

        site.elapse(Duration.ofMinutes(40).minusMillis(1));
        runner.tick();
        assertThat(site.term.proposed()).isEmpty();

        site.elapse(ScheduleRunner.LATEST.plusMillis(1));
        runner.tick();
        assertThat(site.term.proposed()).containsExactly(step(start, 0));
    }

    /** Else users would be warned and thrown out together. */
    @Test
    void leavesOutWhatNobodyBeganWhenAStepBeforeTheStartWasDue() {
        LogTime start = now().plus(Duration.ofHours(1));
        plan(Optional.of(start), "", WARN, DRAIN);

        site.elapse(Duration.ofMinutes(50).plus(ScheduleRunner.LATEST).plusMillis(1));
        runner.tick();

        assertThat(site.term.proposed()).isEmpty();
    }

    @Test
    void beginsAtOnceWhenItIsPlannedAfterItsFirstStepWasDue() {
        LogTime start = now().plus(Duration.ofMinutes(5));
        ScheduleStep early = new ScheduleStep(Duration.ofHours(-1), ScheduleAction.MESSAGE, "", "We close.");
        plan(Optional.of(start), "", early, DRAIN);

        runner.tick();

        assertThat(site.term.proposed()).containsExactly(step(start, 0));
    }

    /** The first step of the next hour is due twenty minutes before the last one of this hour. */
    @Test
    void leavesOutNoHourWhoseFirstStepIsDueDuringTheOneBefore() {
        plan(Optional.empty(), "0 * * * *", new ScheduleStep(Duration.ofMinutes(-50), ScheduleAction.DRAIN), ENABLE);

        for (int minute = 0; minute < 5 * 60; minute++) {
            site.elapse(Duration.ofMinutes(1));
            runner.tick();
        }

        assertThat(starts()).hasSize(5).doesNotHaveDuplicates();
    }

    @Test
    void beginsAtOnceWhoseStartHasJustPassed() {
        LogTime start = now().plus(Duration.ofMinutes(-2));
        plan(Optional.of(start), "");

        runner.tick();

        assertThat(site.term.proposed()).containsExactly(step(start, 0));
        assertThat(control()).isEqualTo(LogonControl.DRAIN);
    }

    @Test
    void neverBeginsWhoseStartHasLongPassed() {
        plan(Optional.of(now().plus(ScheduleRunner.LATEST.plusMillis(1).negated())), "");

        runner.tick();

        assertThat(site.term.proposed()).isEmpty();
    }

    @Test
    void stillBeginsWhoseStepsWereChangedBetweenItsStartAndTheFirstOfThem() {
        LogTime start = now().plus(Duration.ofMinutes(10));
        plan(Optional.of(start), "", ENABLE);

        site.elapse(Duration.ofMinutes(30));
        change(start, ENABLE, new ScheduleStep(Duration.ofHours(2), ScheduleAction.DRAIN));
        runner.tick();
        assertThat(site.term.proposed()).isEmpty();

        site.elapse(Duration.ofMinutes(10));
        runner.tick();
        assertThat(site.term.proposed()).containsExactly(step(start, 0));
    }

    /** The new step was due before there was one. */
    @Test
    void warnsAtOnceWhenThatIsAddedJustBeforeTheStart() {
        LogTime start = now().plus(Duration.ofHours(2));
        plan(Optional.of(start), "", DRAIN);

        site.elapse(Duration.ofMinutes(119));
        change(start, new ScheduleStep(Duration.ofHours(-1), ScheduleAction.MESSAGE, "", "We close."), DRAIN);
        runner.tick();

        assertThat(site.term.proposed()).containsExactly(step(start, 0));
    }

    @Test
    void endsLateWhatWasBegun() {
        LogTime start = now().plus(Duration.ofMinutes(10));
        plan(Optional.of(start), "");
        site.elapse(Duration.ofMinutes(10));
        runner.tick();

        site.elapse(Duration.ofHours(9));
        new ScheduleRunner(site.term, site.broker).tick();

        assertThat(control()).isEqualTo(LogonControl.ENABLED);
    }

    /** As from a broker whose JDK is newer. */
    @Test
    void runsTheOthersWhenItDoesNotKnowATimeZoneAndSaysSoOnce() {
        ListAppender<ILoggingEvent> said = new ListAppender<>();
        Logger log = (Logger) LoggerFactory.getLogger(ScheduleRunner.class);
        said.start();
        log.addAppender(said);
        LogTime start = now().plus(Duration.ofMinutes(10));
        site.broker.apply(new CreateSchedule(
                new ScheduleId("base"),
                new ScheduleSettings(
                        new PoolId("office"), Optional.empty(), "0 * * * *", "Mars/Base", List.of(DRAIN), false)));
        plan(Optional.of(start), "");

        runner.tick();
        site.elapse(Duration.ofMinutes(10));
        runner.tick();

        log.detachAppender(said);
        assertThat(site.term.proposed()).containsExactly(step(start, 0));
        assertThat(said.list)
                .filteredOn(event -> event.getLevel() == Level.WARN)
                .singleElement()
                .satisfies(event -> assertThat(event.getFormattedMessage()).startsWith("schedule base does not run"));
    }

    @Test
    void reckonsInTheTimeZoneOfTheSchedule() {
        // 2026-10-24T00:00Z; the night in which summer time ends.
        LogTime before = new LogTime(1_792_800_000_000L);
        Recurrence nights = Recurrence.parse("0 4 * * *", "Europe/Berlin");

        LogTime first = nights.next(before).orElseThrow();
        LogTime second = nights.next(first).orElseThrow();

        assertThat(first.epochMillis() - before.epochMillis())
                .isEqualTo(Duration.ofHours(2).toMillis());
        assertThat(second.epochMillis() - first.epochMillis())
                .isEqualTo(Duration.ofHours(25).toMillis());
    }

    private void plan(Optional<LogTime> once, String recurrence) {
        plan(once, recurrence, DRAIN, ENABLE);
    }

    private void plan(Optional<LogTime> once, String recurrence, ScheduleStep... steps) {
        site.broker.apply(new CreateSchedule(
                NIGHT, new ScheduleSettings(new PoolId("office"), once, recurrence, "UTC", List.of(steps), false)));
    }

    private void change(LogTime once, ScheduleStep... steps) {
        site.broker.apply(new UpdateSchedule(
                NIGHT,
                Optional.empty(),
                new ScheduleSettings(new PoolId("office"), Optional.of(once), "", "UTC", List.of(steps), false)));
    }

    private RunScheduleStep step(LogTime start, int step) {
        return new RunScheduleStep(NIGHT, schedule().created(), start, step);
    }

    private List<LogTime> starts() {
        return site.term.proposed().stream()
                .map(RunScheduleStep.class::cast)
                .filter(run -> run.step() == 0)
                .map(RunScheduleStep::occurrence)
                .toList();
    }

    private Schedule schedule() {
        return site.look(view -> view.schedule(NIGHT).orElseThrow());
    }

    private LogTime now() {
        return site.term.now();
    }

    private LogonControl control() {
        return site.host("h1").settings().logonControl();
    }
}
