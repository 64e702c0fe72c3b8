package io.usher.core.power;

import static io.usher.core.model.power.PowerState.FAILED;
import static io.usher.core.model.power.PowerState.OFF;
import static io.usher.core.model.power.PowerState.ON;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.command.Refusal;
import io.usher.core.command.Reply;
import io.usher.core.command.RunScheduleStep;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleId;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rolling schedules in pools whose machines are off. */
class PowerScheduleTest {
    private final Farm farm = new Farm();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachMachineIsStartedForItsBatchAndStoppedAfterIt(boolean autoscale) {
        begin(autoscale);

        for (Guest guest : farm.guests()) {
            assertThat(next()).as("while the machine is off").isInstanceOf(Refusal.class);
            farm.settle().after(ofMinutes(1)).settle();
            assertThat(farm.guests()).filteredOn(Guest::isRunning).containsExactly(guest);
            patch(guest);
        }

        assertThat(schedule().isUnderWay()).isFalse();
        assertThat(schedule().progress().givenUp()).isFalse();
        assertThat(farm.settle().states()).containsOnly(OFF);
    }

    @Test
    void aMachineThatFailsToStartIsSkipped() {
        begin(true);
        farm.review();
        farm.fail("p1", "no such domain");
        next();

        assertThat(farm.settle().states()).containsExactly(FAILED, ON);
        patch(farm.guest("p2"));
    }

    @Test
    void anOutageWhileMachinesStartAbortsTheRun() {
        begin(true);
        farm.settle().after(ofHours(8));
        next();

        assertThat(schedule().progress().givenUp()).isTrue();
        assertThat(farm.settle().states()).containsOnly(OFF);
    }

    private void begin(boolean autoscale) {
        farm.pool("p", 2, "power={autoscale=true stopDelay=0s}").settle();
        farm.accept("UpdatePool id=p power={stopDelay=0s autoscale=" + autoscale + "}");
        farm.accept("CreateSchedule id=patch pool=p once=60s batchSize=1"
                + " steps=[{offset=0s action=DRAIN_UNTIL_RESTART} {offset=0s action=REBOOT}]");
        farm.after(ofMinutes(1));
        next();
    }

    private void patch(Guest guest) {
        // The end of the wait, and both steps.
        IntStream.range(0, 3).forEach(step -> assertThat(next()).isInstanceOf(Answer.class));
        assertThat(farm.view().isToReboot(guest.id)).isTrue();
        guest.crash();
        guest.powerOn();
        farm.after(ofMinutes(1)).settle();
        assertThat(next()).isInstanceOf(Answer.class);
    }

    private Reply next() {
        Schedule schedule = schedule();
        return farm.apply(new RunScheduleStep(
                schedule.id(),
                schedule.created(),
                schedule.settings().once().orElseThrow(),
                schedule.progress().stepsDone()));
    }

    private Schedule schedule() {
        return farm.view().schedule(new ScheduleId("patch")).orElseThrow();
    }
}
