package io.usher.core.power;

import static io.usher.core.model.power.PowerState.FAILED;
import static io.usher.core.model.power.PowerState.OFF;
import static io.usher.core.model.power.PowerState.ON;
import static io.usher.core.model.power.PowerState.STARTING;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.PermitPowerCall;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.PowerAction;
import org.junit.jupiter.api.Test;

/** Machines that fail, or change behind the brokers' back. */
class PowerFailureTest {
    private static final String SCALING = "power={autoscale=true stopDelay=0s}";
    private static final HostId FIRST = new HostId("p1");

    private final Farm farm = new Farm();

    @Test
    void afterAFailedStartAnotherDriverIsTriedFirst() {
        farm.pool("p", 3, SCALING).accept("UpdateHost id=p3 machine=other:p3");
        farm.settle().click("anna", "p");
        farm.review();
        farm.fail("p1", "no route to the hypervisor");
        farm.review();

        assertThat(farm.states()).containsExactly(FAILED, OFF, STARTING);
    }

    @Test
    void aWaitingUserShortensThePause() {
        failForHours();

        assertThat(farm.logOn(1, "p")).containsOnly("p1");
    }

    @Test
    void aDriverThatWorksForAnotherMachineShortensThePause() {
        failForHours();

        assertThat(farm.pool("q", 1, SCALING).settle().states()).containsExactly(ON, OFF);
    }

    private void failForHours() {
        farm.pool("p", 1, SCALING).settle().accept("UpdatePool id=p power={autoscale=true minHosts=1}");
        for (int attempt = 0; attempt < 6; attempt++) {
            farm.after(ofHours(1)).review();
            farm.fail("p1", "no route to the hypervisor");
        }
        assertThat(farm.after(ofMinutes(2)).settle().states()).containsExactly(FAILED);
    }

    @Test
    void aMachineWhoseAgentNeverCameIsStoppedAgain() {
        farm.pool("p", 1, SCALING).settle().tell("AssignSession user=anna resource=p");
        farm.review();
        farm.drive(FIRST);
        farm.after(ofMinutes(5)).review();
        assertThat(farm.states()).containsExactly(FAILED);

        farm.after(ofMinutes(5)).review();
        farm.drive(FIRST);

        assertThat(farm.guest("p1").isRunning()).isFalse();
        assertThat(farm.power("p1").hasFailed(PowerAction.START)).isTrue();
    }

    @Test
    void aKioskThatItsUserSwitchedOffIsResetForTheNext() {
        farm.pool("p", 1, "power={resetAfterLogOff=true}").settle().logOn(1, "p");
        farm.guest("p1").crash();
        farm.guest("p1").fallSilent();

        assertThat(farm.logOn(1, "p")).containsOnly("p1");
    }

    @Test
    void aLostHostIsStartedForUsersWhoLandOnABrokenOne() {
        farm.pool("p", 2, "power={autoscale=true minHosts=2}").logOn(1, "p");
        farm.guest("p1").crash();
        farm.guest("p1").fallSilent();
        farm.guest("p2").breakDown(HealthCause.DISK);

        assertThat(farm.settle().logOn(2, "p")).containsExactly("p2", "p1");
    }

    @Test
    void aDrainedHostThatGoesOffAfterItsStopHasFailedIsOff() {
        farm.pool("p", 1, "").accept("ControlHostLogons host=p1 control=DRAIN");
        farm.accept("ControlHostPower host=p1 action=STOP");
        farm.apply(new PermitPowerCall(FIRST, farm.power("p1").order(), ofMinutes(1)));
        farm.fail("p1", "still on");
        farm.guest("p1").crash();
        farm.guest("p1").fallSilent();

        assertThat(farm.settle().states()).as("while a late call may come").containsExactly(FAILED);
        assertThat(farm.after(ofMinutes(1)).settle().states()).containsExactly(OFF);
    }
}
