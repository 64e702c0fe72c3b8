package io.usher.node.power.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.core.command.Command;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.Refusal;
import io.usher.core.command.UpdateHost;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerState;
import io.usher.node.config.Address;
import io.usher.node.power.DriverException;
import io.usher.node.power.DriverSettings;
import io.usher.node.power.PowerDriver;
import io.usher.node.power.reconcile.PowerReconciler.Driver;
import io.usher.node.primary.SiteFixture;
import io.usher.node.replication.LocalTerm;
import io.usher.node.replication.ReplicationException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The real core with drivers that obey, hang, fail or lie. Time passes only when a test says so. */
class PowerReconcilerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final CloneSeeds SEEDS = new CloneSeeds(new SiteId("test"), Optional.empty());

    private final SiteFixture site = new SiteFixture();
    private final FakeHypervisor kvm = new FakeHypervisor();
    private final FakeHypervisor other = new FakeHypervisor();
    private final PowerDriver wakeOnLan = new DriverSettings.WakeOnLan(new Address("127.0.0.1", 9)).driver();
    private final Map<String, Driver> drivers = Map.of("kvm", of(kvm), "other", of(other), "pcs", of(wakeOnLan));
    private final PowerReconciler power = new PowerReconciler(site.term, site.broker, site.clock(), drivers, SEEDS);

    @AfterEach
    void endCalls() {
        power.end();
    }

    private static Driver of(PowerDriver driver) {
        return new Driver(driver, Optional.empty(), TIMEOUT, 2);
    }

    private void add(String driver, String host) {
        HostSettings settings =
                site.register(host).settings().withMachine(Optional.of(new Machine(driver + ":" + host)));
        accept(new UpdateHost(new HostId(host), Optional.empty(), settings));
    }

    private void addAndOrder(PowerAction action, String driver, String... hosts) {
        for (String host : hosts) {
            add(driver, host);
            order(action, host);
        }
    }

    private void order(PowerAction action, String host) {
        accept(new ControlHostPower(new HostId(host), action));
    }

    private void lose(String host) {
        site.elapse(Duration.ofMinutes(1));
        accept(new MarkHostLost(new HostId(host), site.host(host).incarnation(), Duration.ofMinutes(1)));
    }

    private void accept(Command command) {
        assertThat(site.broker.apply(command).reply()).isNotInstanceOf(Refusal.class);
    }

    private void settle() {
        power.tick();
        until(power::isIdle);
    }

    private void settleAfter(Duration time) {
        site.elapse(time);
        settle();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2)).until(condition);
    }

    private PowerState state(String host) {
        return site.host(host).powerState();
    }

    private String failure(String host) {
        assertThat(state(host)).isEqualTo(PowerState.FAILED);
        return site.host(host).power().orElseThrow().failure().orElseThrow().reason();
    }

    private static boolean hang() throws InterruptedException {
        new CountDownLatch(1).await();
        return true;
    }

    @Test
    void anAcceptedStartIsDoneOnlyWhenTheAgentRegisters() {
        addAndOrder(PowerAction.STOP, "kvm", "h1");
        settle();
        assertThat(state("h1")).isEqualTo(PowerState.OFF);

        order(PowerAction.START, "h1");
        settle();
        settleAfter(Duration.ofMinutes(1));
        assertThat(state("h1")).isEqualTo(PowerState.STARTING);
        assertThat(kvm.calls).containsExactly("stop h1", "start h1");

        site.register("h1", "after the boot");
        assertThat(state("h1")).isEqualTo(PowerState.ON);
    }

    @Test
    void anAcceptedStopIsRepeatedUntilTheMachineIsOff() {
        kvm.behave(operation -> false);
        addAndOrder(PowerAction.STOP, "kvm", "h1");
        settle();
        settleAfter(PowerJob.POLL);
        assertThat(kvm.calls).containsExactly("stop h1");
        assertThat(state("h1")).isEqualTo(PowerState.STOPPING);

        kvm.behave(operation -> true);
        settleAfter(PowerJob.REPEAT_STOP);

        assertThat(state("h1")).isEqualTo(PowerState.OFF);
    }

    @Test
    void aMachineThatNeverGoesOffFailsAndIsLeftAlone() {
        kvm.behave(operation -> false);
        addAndOrder(PowerAction.STOP, "kvm", "h1");
        settle();

        settleAfter(PowerJob.SHUTDOWN_LIMIT);
        settleAfter(PowerJob.REPEAT_STOP);

        assertThat(failure("h1")).isEqualTo("the machine is still on after 5 minutes");
        assertThat(kvm.calls).hasSize(2);
    }

    @Test
    void aResetIsConfirmedOnlyIfTheMachineIsOffAfterwards() {
        kvm.behave(operation -> false);
        addAndOrder(PowerAction.RESET, "kvm", "lied-about");
        addAndOrder(PowerAction.RESET, "other", "h2");

        settle();

        assertThat(failure("lied-about")).contains("still on after its reset");
        assertThat(site.host("h2").power().orElseThrow().use()).isEqualTo(MachineUse.RESET);
    }

    @Test
    void aMachineThatIsOffIsStillReset() {
        kvm.off.add("h1");
        addAndOrder(PowerAction.RESET, "kvm", "h1");

        settle();

        assertThat(kvm.calls).containsExactly("reset h1");
    }

    @Test
    void aDeadHypervisorDelaysOnlyItsOwnHosts() {
        kvm.behave(operation -> hang());
        addAndOrder(PowerAction.STOP, "kvm", "h1", "h2", "h3", "h4");
        addAndOrder(PowerAction.STOP, "other", "h5", "h6", "h7");

        power.tick();

        until(() -> List.of("h5", "h6", "h7").stream().allMatch(host -> state(host) == PowerState.OFF));
        assertThat(state("h1")).isEqualTo(PowerState.STOPPING);
    }

    @Test
    void aDriverGetsAFewCallsAtATimeAndStartsFirst() {
        add("kvm", "h9");
        lose("h9");
        Semaphore turns = new Semaphore(0);
        kvm.behave(operation -> {
            turns.acquire();
            return true;
        });
        addAndOrder(PowerAction.STOP, "kvm", "h1", "h2", "h3", "h4");
        order(PowerAction.START, "h9");

        power.tick();
        power.tick();

        until(() -> turns.getQueueLength() >= 2);
        assertThat(kvm.calls).containsExactlyInAnyOrder("start h9", "stop h1");
        turns.release(100);
        until(power::isIdle);
        assertThat(kvm.off).containsExactlyInAnyOrder("h1", "h2", "h3", "h4");
    }

    @Test
    void machinesThatShutDownSlowlyDoNotHoldUpOthers() {
        kvm.behave(operation -> false);
        addAndOrder(PowerAction.STOP, "kvm", "h1", "h2", "h3");

        settle();

        assertThat(kvm.calls).hasSize(3);
    }

    @Test
    void aFailingCallIsTriedThreeTimes() {
        kvm.behave(operation -> {
            throw new DriverException("locked");
        });
        addAndOrder(PowerAction.RESET, "kvm", "h1");

        for (int i = 0; i < 5; i++) {
            settleAfter(PowerJob.POLL);
        }

        assertThat(failure("h1")).isEqualTo("locked");
        assertThat(kvm.calls).hasSize(PowerJob.MAX_ERRORS);
    }

    @Test
    void aBusyMachineIsWaitedForAndThenHasItsFullTimeToShutDown() {
        kvm.behave(operation -> operation.equals("reset"));
        addAndOrder(PowerAction.STOP, "kvm", "h1");
        settle();
        kvm.isBackedUp = true;
        addAndOrder(PowerAction.RESET, "kvm", "h2");
        for (int i = 0; i <= PowerJob.MAX_ERRORS; i++) {
            settleAfter(PowerJob.SHUTDOWN_LIMIT);
        }
        kvm.isBackedUp = false;
        settleAfter(PowerJob.REPEAT_STOP);
        // A reset that had several permits is repeated after the last.
        settleAfter(TIMEOUT.multipliedBy(2));

        assertThat(state("h1")).isEqualTo(PowerState.STOPPING);
        assertThat(state("h2")).isEqualTo(PowerState.OFF);
    }

    @Test
    void theObservedStateDecidesAndNotTheCall() {
        kvm.behave(operation -> {
            if (!operation.equals("state")) {
                throw new DriverException("busy");
            }
            return true;
        });
        add("kvm", "booting");
        lose("booting");
        order(PowerAction.START, "booting");
        addAndOrder(PowerAction.STOP, "kvm", "slow", "stuck");
        for (int i = 0; i < PowerJob.MAX_ERRORS; i++) {
            settleAfter(PowerJob.REPEAT_STOP);
        }
        kvm.off.add("slow");
        settleAfter(PowerJob.POLL);

        assertThat(state("slow")).isEqualTo(PowerState.OFF);
        assertThat(state("booting")).isEqualTo(PowerState.STARTING);
        settleAfter(PowerJob.SHUTDOWN_LIMIT);
        assertThat(failure("stuck")).endsWith("after 5 minutes: busy");
    }

    @Test
    void aTimeoutAndAnUnknownDriverFailAtOnce() {
        kvm.behave(operation -> {
            site.elapse(TIMEOUT);
            throw new DriverException("no answer");
        });
        addAndOrder(PowerAction.STOP, "kvm", "h1");
        addAndOrder(PowerAction.STOP, "typo", "h2");

        settle();

        assertThat(failure("h1")).isEqualTo("no answer");
        assertThat(failure("h2")).contains("no driver typo; add it to power.drivers");
    }

    @Test
    void wakeOnLanRefusesAStopWithoutAPermitAndTakesSilenceForSleep() {
        add("pcs", "asleep");
        lose("asleep");
        addAndOrder(PowerAction.STOP, "pcs", "h1");

        settle();

        assertThat(failure("h1")).isEqualTo("driver pcs can only start machines");
        assertThat(site.term.proposed()).noneMatch(PermitPowerCall.class::isInstance);
        assertThat(state("asleep")).isEqualTo(PowerState.OFF);
    }

    @Test
    void aPrimaryThatCannotCommitStopsNothing() {
        addAndOrder(PowerAction.STOP, "kvm", "h1");
        site.broker.fail(ReplicationException.Meaning.NO_PRIMARY);

        settle();

        assertThat(kvm.calls).isEmpty();
    }

    @Test
    void aPermitThatArrivesTooLateIsNotUsed() {
        addAndOrder(PowerAction.STOP, "kvm", "h1");
        site.broker.hold();
        power.tick();
        until(() -> !site.term.proposed().isEmpty());

        site.elapse(TIMEOUT.plusSeconds(1));
        site.broker.release();

        until(power::isIdle);
        assertThat(kvm.calls).isEmpty();
        settleAfter(PowerJob.POLL);
        assertThat(kvm.calls).containsExactly("stop h1");
        // The core cannot know that the first permit went unused, so it waits for the end of the second.
        assertThat(state("h1")).isEqualTo(PowerState.STOPPING);
        settleAfter(TIMEOUT.multipliedBy(2));
        assertThat(state("h1")).isEqualTo(PowerState.OFF);
    }

    @Test
    void aLostReportIsRepeatedWithoutAnotherReset() {
        kvm.behave(operation -> {
            site.broker.fail(ReplicationException.Meaning.OVERLOADED);
            return true;
        });
        addAndOrder(PowerAction.RESET, "kvm", "h1");
        settle();

        site.broker.heal();
        settleAfter(PowerJob.POLL);

        assertThat(state("h1")).isEqualTo(PowerState.OFF);
        assertThat(kvm.calls).containsExactly("reset h1");
    }

    @Test
    void aDeposedPrimaryEndsItsCallsAndTheNextWaitsThemOutBeforeAStart() {
        kvm.behave(operation -> hang());
        addAndOrder(PowerAction.STOP, "kvm", "h1");
        power.tick();
        until(() -> !kvm.calls.isEmpty());

        power.end();
        until(power::isIdle);
        settleAfter(PowerJob.REPEAT_STOP);
        assertThat(kvm.calls).containsExactly("stop h1");

        kvm.behave(operation -> true);
        PowerReconciler next =
                new PowerReconciler(new LocalTerm(site.broker), site.broker, site.clock(), drivers, SEEDS);
        next.tick();
        until(next::isIdle);
        assertThat(kvm.calls).containsExactly("stop h1", "stop h1");
        assertThat(site.broker
                        .apply(new ControlHostPower(new HostId("h1"), PowerAction.START))
                        .reply())
                .isInstanceOf(Refusal.class);

        site.elapse(TIMEOUT.multipliedBy(2));
        next.tick();
        until(next::isIdle);
        order(PowerAction.START, "h1");
        next.tick();
        until(next::isIdle);
        assertThat(kvm.calls).containsExactly("stop h1", "stop h1", "stop h1", "start h1");
    }

    @Test
    void aLostHostIsOffOnlyIfItsDriverSaysSo() {
        add("kvm", "h1");
        lose("h1");
        settle();
        assertThat(site.host("h1").isLost()).isTrue();

        kvm.off.add("h1");
        settleAfter(PowerJob.PROBE_INTERVAL);

        assertThat(state("h1")).isEqualTo(PowerState.OFF);
        assertThat(kvm.calls).isEmpty();
    }
}
