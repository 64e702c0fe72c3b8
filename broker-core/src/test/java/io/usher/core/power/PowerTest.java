package io.usher.core.power;

import static io.usher.core.model.power.PowerState.FAILED;
import static io.usher.core.model.power.PowerState.OFF;
import static io.usher.core.model.power.PowerState.ON;
import static io.usher.core.model.power.PowerState.RESETTING;
import static io.usher.core.model.power.PowerState.STARTING;
import static io.usher.core.model.power.PowerState.STOPPING;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.Refusal;
import io.usher.core.command.ReportPower;
import io.usher.core.forecast.AwaitedMachine;
import io.usher.core.forecast.ConditionNow;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.power.PowerPermit;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How pools scale and hosts wake, and what users of other brokers complain about. */
class PowerTest {

    private static final String SCALING = "maxSessions=2 power={autoscale=true stopDelay=0s}";

    private final Farm farm = new Farm();

    @Test
    void theQueueStartsAsManyHostsAsItNeedsAndStartingOnesCount() {
        farm.pool("p", 4, SCALING).settle();
        assertThat(farm.states()).containsOnly(OFF);

        IntStream.range(0, 5).forEach(user -> farm.click("u" + user, "p"));
        farm.review();
        farm.review();

        assertThat(farm.states()).containsExactly(STARTING, STARTING, STARTING, OFF);
        assertThat(farm.settle().view().sessions()).hasSize(5);
    }

    @Test
    void spareSeatsAreKept() {
        farm.pool("p", 3, "maxSessions=2 power={autoscale=true spareSeats=2 stopDelay=600s}")
                .settle();
        farm.click("anna", "p");
        farm.click("bert", "p");
        farm.arrive();
        assertThat(farm.view().sessionsOn(new HostId("p1"))).hasSize(2);

        assertThat(farm.settle().after(ofSeconds(599)).settle().states()).containsOnly(ON);
        assertThat(farm.after(ofSeconds(1)).settle().states()).containsExactly(ON, ON, OFF);
        farm.click("carl", "p");
        assertThat(farm.settle().states()).containsOnly(ON);
    }

    @Test
    void aHostWithTheRequiredLabelIsStarted() {
        farm.pool("p", 2, SCALING);
        farm.accept("UpdateHost id=p2 machine=kvm:p2 labels=[{key=gpu value=yes}]");
        farm.accept("CreateResource id=cad pools=[p] requiredLabels=[{key=gpu value=yes}]");
        farm.settle().click("anna", "cad");

        assertThat(farm.settle().states()).containsExactly(OFF, ON);
    }

    @Test
    void aClientThatCannotWaitWakesAHostForItsNextAttempt() {
        farm.pool("p", 2, SCALING).settle();
        assertThat(farm.tell("AssignSession user=anna resource=p")).isInstanceOf(Refusal.class);

        assertThat(farm.settle().states()).containsExactly(ON, OFF);
        assertThat(farm.after(ofSeconds(30)).settle().states()).containsOnly(OFF);
    }

    @Test
    void scalingLeavesDrainedAndDisabledHostsAlone() {
        farm.pool("p", 3, SCALING);
        farm.accept("ControlHostLogons host=p1 control=DRAIN");
        farm.settle().accept("ControlHostLogons host=p2 control=DISABLED");
        IntStream.range(0, 6).forEach(user -> farm.click("u" + user, "p"));

        assertThat(farm.settle().states()).containsExactly(ON, OFF, ON);
        assertThat(farm.host("p1").settings().logonControl()).isEqualTo(LogonControl.DRAIN);
        assertThat(farm.view().sessions()).extracting(Session::host).containsOnly(new HostId("p3"));
    }

    @Test
    void aDisconnectedSessionKeepsItsHostOnOnlyUntilItsTimeout() {
        farm.pool("p", 1, "disconnectedSeconds=3600 " + SCALING).click("anna", "p");
        farm.arrive();
        farm.guest("p1").disconnectAll();

        assertThat(farm.settle().after(ofMinutes(59)).settle().states()).containsExactly(ON);
        assertThat(farm.after(ofMinutes(1)).settle().states()).containsExactly(OFF);
    }

    /** Log time begins on Thursday, 1 January 1970. */
    @Test
    void theScheduledMinimumFollowsLocalTimeAndSkipsHolidays() {
        farm.pool(
                "p",
                3,
                "power={autoscale=true stopDelay=0s zone=Berlin holidays=[1970-01-02]"
                        + " minimums=[{window=\"mon-fri 08:00-18:00\" hosts=2}]}");
        List<Integer> hoursWithHosts = new ArrayList<>();
        for (int hour = 0; hour < 5 * 24; hour++) {
            if (farm.settle().states().equals(List.of(ON, ON, OFF))) {
                hoursWithHosts.add(hour);
            } else {
                assertThat(farm.states()).containsOnly(OFF);
            }
            farm.after(ofHours(1));
        }

        assertThat(hoursWithHosts)
                .as("Thursday and Monday from 07:00 UTC")
                .hasSize(20)
                .allMatch(hour -> (hour / 24) % 4 == 0 && hour % 24 >= 7 && hour % 24 < 17);
    }

    @Test
    void aSilentAgentCausesEverRarerStarts() {
        farm.pool("p", 1, "power={autoscale=true stopDelay=0s}").settle();
        farm.accept("UpdatePool id=p power={autoscale=true stopDelay=3600s minHosts=1}");
        List<PowerAction> calls = new ArrayList<>();
        for (int minute = 0; minute < 120; minute++) {
            farm.after(ofMinutes(1)).review();
            farm.power("p1").dueAction(farm.now()).ifPresent(calls::add);
            farm.drive(new HostId("p1"));
        }

        assertThat(calls)
                .as("after pauses of 2, 4, 8, 16 and 32 minutes")
                .hasSize(6)
                .containsOnly(PowerAction.START);
        assertThat(farm.states()).containsExactly(FAILED);
        farm.guest("p1").speak();
        assertThat(farm.states()).as("a slow guest is used when it comes").containsExactly(ON);
        assertThat(farm.power("p1").failure()).isEmpty();
    }

    @Test
    void aHostIsNotStoppedBeforeItHasListedItsSessions() {
        farm.pool("p", 1, SCALING).guest("p1").fallSilent();
        farm.review();
        farm.guest("p1").register();
        farm.review();

        assertThat(farm.states()).containsExactly(ON);
        assertThat(farm.settle().states()).containsExactly(OFF);
    }

    @Test
    void aDeadHypervisorDelaysOnlyItsOwnHostsAndTheUserGetsAnother() {
        farm.pool("p", 3, SCALING).settle().click("anna", "p");
        farm.review();
        assertThat(awaited().id()).isEqualTo(new HostId("p1"));
        farm.fail("p1", "no route to the hypervisor");
        farm.review();
        assertThat(awaited().id()).isEqualTo(new HostId("p2"));
        // The driver of the second one never answers.
        farm.after(ofMinutes(5)).review();

        assertThat(farm.states()).containsExactly(FAILED, FAILED, STARTING);
        assertThat(farm.settle().view().sessions()).extracting(Session::host).containsExactly(new HostId("p3"));
    }

    @Test
    void aWaitingUserLearnsWhyTheLastHostDidNotStart() {
        farm.pool("p", 1, SCALING).settle().click("anna", "p");
        farm.review();
        farm.fail("p1", "no route to the hypervisor");

        assertThat(awaited().power().flatMap(HostPower::failure).map(PowerFailure::reason))
                .contains("no route to the hypervisor");
    }

    @Test
    void anAcceptedStartIsNotTakenForDone() {
        farm.pool("p", 1, SCALING).settle().click("anna", "p");
        farm.review();
        farm.drive(new HostId("p1"));
        farm.review();

        assertThat(farm.states()).containsExactly(STARTING);
        assertThat(farm.view().sessions()).isEmpty();
    }

    @Test
    void aUsedHostIsOfferedAgainOnlyAfterItsResetIsConfirmed() {
        farm.pool("p", 1, "power={resetAfterLogOff=true}").settle().click("anna", "p");
        farm.arrive();
        farm.click("bert", "p");
        farm.guest("p1").logOffAll();
        farm.guest("p1").speak();
        farm.review();
        assertThat(farm.states()).containsExactly(RESETTING);

        farm.fail("p1", "no such snapshot");
        assertThat(farm.settle().view().sessions()).isEmpty();
        farm.after(ofMinutes(2)).review();
        // The driver reports a reset that it has not made.
        farm.apply(new ReportPower(new HostId("p1"), farm.power("p1").order(), Optional.empty()));
        assertThat(farm.settle().view().sessions()).isEmpty();
        assertThat(farm.states()).containsExactly(FAILED);

        farm.after(ofMinutes(2)).settle().arrive();
        assertThat(farm.view().sessions()).extracting(Session::user).containsExactly(new UserName("bert"));
    }

    @Test
    void aStopThatWasOnlyAcceptedKeepsUsersAway() {
        farm.pool("p", 1, SCALING).review();
        farm.apply(new PermitPowerCall(new HostId("p1"), farm.power("p1").order(), ofMinutes(1)));
        farm.guest("p1").beginShutdown();
        farm.fail("p1", "still running after 60 s");
        farm.after(ofHours(1)).click("anna", "p");
        farm.review();

        assertThat(farm.states()).containsExactly(STOPPING);
        assertThat(farm.settle().view().sessions()).hasSize(1);
    }

    @Test
    void theOwnerWakesAHostThatWentOffByItself() {
        farm.pool("p", 2, "dedicated=USER").click("anna", "p");
        farm.arrive();
        farm.guest("p1").crash();
        farm.guest("p1").fallSilent();

        assertThat(farm.click("anna", "p")).isInstanceOf(Answer.Queued.class);
        farm.settle().arrive();
        assertThat(farm.guest("p1").arrivals()).isEqualTo(2);
    }

    @Test
    void aPoolThatIsOffRaisesNoAlert() {
        farm.pool("p", 2, SCALING).settle();

        for (NotificationMeasure measure : NotificationMeasure.values()) {
            NotificationCondition condition = new NotificationCondition(measure, Optional.empty(), 0, Duration.ZERO);
            assertThat(ConditionNow.of(farm.view(), condition).found())
                    .as("%s", measure)
                    .isZero();
        }
    }

    @Test
    void aStepOfLogTimeDoesNotEndAPermit() {
        farm.pool("p", 1, SCALING).review();
        farm.apply(new PermitPowerCall(new HostId("p1"), farm.power("p1").order(), ofMinutes(1)));
        farm.accept("SetLogTime time=7200s");

        assertThat(farm.power("p1").permit().map(PowerPermit::expires)).contains(new LogTime(7_260_000));
    }

    @ParameterizedTest
    @CsvSource({"5, 1970-01-02, ON", "5, 1970-01-01, OFF", "4, 1970-01-02, OFF", "4, 1970-01-01, ON"})
    void fromLevelFiveANightShiftObeysTheHolidayOfItsFirstDay(int level, String holiday, PowerState onFridayAtThree) {
        Farm site = new Farm(new FeatureLevel(level))
                .pool(
                        "p",
                        1,
                        "power={autoscale=true stopDelay=0s holidays=[" + holiday + "]"
                                + " minimums=[{window=\"thu 22:00-06:00\" hosts=1}]}");

        assertThat(site.after(ofHours(27)).settle().states()).containsExactly(onFridayAtThree);
    }

    @Test
    void aLoginBySshHoldsEveryStopAndReset() {
        farm.pool("p", 1, SCALING).pool("q", 1, "power={autoscale=true resetAfterLogOff=true}");
        farm.guests().forEach(Guest::logInBySsh);

        assertThat(farm.after(ofHours(1)).settle().states()).containsOnly(ON);
        assertThat(farm.tell("ControlHostPower host=p1 action=STOP"))
                .isInstanceOf(Refusal.class)
                .asString()
                .contains("SSH");

        farm.guests().forEach(Guest::logOffAll);
        assertThat(farm.settle().states()).containsOnly(OFF);
    }

    private Host awaited() {
        return AwaitedMachine.of(
                        farm.view(), List.copyOf(farm.view().queueEntries()).get(0))
                .orElseThrow();
    }
}
