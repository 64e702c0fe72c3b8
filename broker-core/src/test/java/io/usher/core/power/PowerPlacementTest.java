package io.usher.core.power;

import static io.usher.core.model.power.PowerState.OFF;
import static io.usher.core.model.power.PowerState.ON;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.health.HealthCause;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.session.Session;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How auto-power takes account of load, health and preferences. */
class PowerPlacementTest {
    private static final String SCALING = "power={autoscale=true stopDelay=0s}";

    private final Farm farm = new Farm();

    @Test
    void usersAreBalancedOverHostsThatRunAnywayAndKeptOffTheOthers() {
        farm.pool("p", 3, "method=LEAST_SESSIONS power={autoscale=true minHosts=2}")
                .settle();

        assertThat(farm.logOn(4, "p")).containsExactly("p1", "p2", "p1", "p2");
        assertThat(farm.after(ofMinutes(15)).settle().states()).containsExactly(ON, ON, OFF);
    }

    @ParameterizedTest
    @EnumSource
    void aHostAtTheLoadCeilingComesLast(BalancingMethod method) {
        farm.pool("p", 2, "method=" + method + " power={autoscale=true minHosts=2}");
        farm.guest("p1").useMemory(99);

        assertThat(farm.logOn(8, "p")).containsOnly("p2");
    }

    @Test
    void onlySustainedLoadStartsAnotherMachine() {
        farm.pool("p", 3, SCALING).settle().logOn(1, "p");
        farm.guest("p1").useMemory(99);

        assertThat(farm.settle().states()).containsExactly(ON, OFF, OFF);
        assertThat(farm.after(ofMinutes(1)).settle().states()).containsExactly(ON, ON, OFF);
        assertThat(farm.host("p2").power().orElseThrow().cause()).isEqualTo(PowerCause.HIGH_LOAD);
        assertThat(farm.logOn(1, "p")).containsOnly("p2");
    }

    @Test
    void aBrokenHostIsReplacedAndThenStopped() {
        farm.pool("p", 2, "power={autoscale=true stopDelay=0s spareSeats=5}").settle();
        farm.guest("p1").breakDown(HealthCause.DISK);

        assertThat(farm.settle().states()).containsExactly(OFF, ON);
        assertThat(farm.logOn(12, "p")).containsOnly("p2");
    }

    @Test
    void aFailedLogonOnTheOnlyRunningHostStartsOneMoreForAWhile() {
        farm.pool("p", 3, "power={autoscale=true stopDelay=0s minHosts=1}")
                .settle()
                .click("anna", "p");
        Session failed = List.copyOf(farm.view().sessions()).get(0);
        farm.accept("ReportLogon session=" + failed.id() + " fence="
                + failed.grant().fence().position() + " outcome=NO_DESKTOP");

        assertThat(farm.settle().states()).containsExactly(ON, ON, OFF);
        assertThat(farm.after(ofHours(1)).settle().states()).containsOnlyOnce(ON);
    }

    @Test
    void aHostThatWasBrokenIsStartedLast() {
        farm.pool("p", 2, SCALING).guest("p1").breakDown(HealthCause.RDP_SERVER_DOWN);

        assertThat(farm.settle().logOn(1, "p")).containsOnly("p2");
        assertThat(farm.guest("p1").boots()).isOne();
    }

    @Test
    void aCommonFaultStartsFewMachinesUntilUsersComeAndRestartsNone() {
        farm.pool("p", 5, "power={autoscale=true stopDelay=0s minHosts=1}").settle();
        farm.guests().subList(0, 4).forEach(guest -> guest.breakDown(HealthCause.DISK));

        assertThat(farm.settle().after(ofHours(2)).settle().states()).containsExactly(ON, ON, ON, OFF, OFF);
        assertThat(farm.guests()).extracting(Guest::boots).containsExactly(1, 2, 2, 1, 1);
        assertThat(farm.logOn(2, "p")).containsExactly("p1", "p5");
    }

    @Test
    void startsAndStopsFollowPreferredLabels() {
        farm.pool("p", 2, "power={autoscale=true stopDelay=0s minHosts=1}");
        farm.accept("UpdateHost id=p2 machine=kvm:p2 labels=[{key=zone value=west}]");
        farm.accept("CreateResource id=west pools=[p] preferredLabels=[{key=zone value=west}]");
        assertThat(farm.settle().states()).containsExactly(OFF, ON);

        farm.accept("UpdatePool id=p " + SCALING);
        farm.settle().accept("UpdatePool id=p power={autoscale=true minHosts=1}");
        assertThat(farm.settle().states()).containsExactly(OFF, ON);
    }

    @Test
    void aStartFollowsThePreferenceOfTheUserWhoWaits() {
        farm.pool("p", 2, SCALING);
        for (String id : List.of("p1", "p2")) {
            String labels = "[{key=zone value=" + id + "}]";
            farm.accept("UpdateHost id=" + id + " machine=kvm:" + id + " labels=" + labels);
            farm.accept("CreateResource id=near-" + id + " pools=[p] preferredLabels=" + labels);
        }

        assertThat(farm.settle().logOn(1, "near-p2")).containsOnly("p2");
    }
}
