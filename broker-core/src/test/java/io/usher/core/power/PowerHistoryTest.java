package io.usher.core.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.Seeds;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.MarkHostOff;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerPermit;
import io.usher.core.model.power.PowerState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random histories of users, administrators, machines that crash or fall silent, and several primaries whose driver
 * calls overlap and arrive late. The machines themselves judge: see {@link Guest}. {@link Recovery} checks what follows
 * once the faults end.
 *
 * <p>{@code -Dusher.seed=N} runs one history, {@code -Dusher.histories=N} more.
 */
class PowerHistoryTest {

    private static final int HISTORIES =
            System.getProperty("usher.seed") == null ? Integer.getInteger("usher.histories", 60) : 1;
    private static final int STEPS = 3_000;
    private static final List<String> POOLS = List.of("clean", "own", "shared");

    /** Each takes away one of the rules on which the guarantees rest. */
    enum PlantedBug {
        NONE("", UnaryOperator.identity()),
        CALL_WITHOUT_PERMIT(Guest.UNDER_A_USER, UnaryOperator.identity()),
        ONE_REPORT_ENDS_A_SHARED_PERMIT(
                Guest.UNDER_A_USER,
                power -> power.withPermit(power.permit().map(permit -> new PowerPermit(permit.expires(), false)))),
        FAILED_STOP_REOPENS_THE_HOST(Guest.UNDER_A_USER, power -> power.withStopRequested(false)),
        FAILED_RESET_COUNTS_AS_DONE(
                Guest.USED_BEFORE, power -> power.state() == PowerState.FAILED ? power.with(MachineUse.CLEAN) : power),
        FAILED_START_IS_NEVER_REPEATED(
                Recovery.STILL_WAITING,
                power -> power.hasFailed(PowerAction.START) && power.state() == PowerState.STARTING
                        ? power.withStarted(true)
                        : power),
        MACHINE_STARTED_OUTSIDE_IS_NEVER_STOPPED(
                Recovery.STILL_RUNNING,
                power -> power.cause() == PowerCause.EXTERNAL ? power.withIdleSince(Optional.empty()) : power);

        private final String failure;

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final UnaryOperator<HostPower> change;

        PlantedBug(String failure, UnaryOperator<HostPower> change) {
            this.failure = failure;
            this.change = change;
        }
    }

    @Test
    void noMachineIsSwitchedOffUnderAUserAndNoUsedOneIsOffered() {
        List<Guest> guests = seeds().mapToObj(seed -> new World(seed, PlantedBug.NONE).run(STEPS))
                .flatMap(farm -> farm.guests().stream())
                .toList();

        assertThat(guests.stream().mapToInt(Guest::arrivals).sum())
                .as("arrivals")
                .isGreaterThan(5 * HISTORIES);
        assertThat(guests.stream().mapToInt(guest -> guest.boots() - 1).sum())
                .as("starts")
                .isGreaterThan(5 * HISTORIES);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_NONE,
            names = {"NONE", ".*_NEVER_.*"})
    void aPlantedBugBreaksThem(PlantedBug bug) {
        assertThatThrownBy(() -> LongStream.range(0, 2_000).forEach(seed -> new World(seed, bug).run(STEPS)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(bug.failure);
    }

    @Test
    void onceFaultsEndUsersGetHealthyHostsAndUnneededMachinesStop() {
        seeds().forEach(seed -> new World(seed, PlantedBug.NONE).runAndRecover());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = ".*_NEVER_.*")
    void aPlantedBugPreventsThat(PlantedBug bug) {
        assertThatThrownBy(() -> LongStream.range(0, 2_000).forEach(seed -> new World(seed, bug).runAndRecover()))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(bug.failure);
    }

    private static LongStream seeds() {
        long first = Seeds.first();
        System.out.println("Power histories from seed " + first + "; to run again: -Dusher.seed=" + first);
        return LongStream.range(0, HISTORIES).map(offset -> first + offset);
    }

    private static final class World {

        private final long seed;
        private final PlantedBug bug;
        private final Random random;
        private final Farm farm = new Farm();
        private final List<DriverCall> calls = new ArrayList<>();

        World(long seed, PlantedBug bug) {
            this.seed = seed;
            this.bug = bug;
            random = new Random(seed);
            String power = "autoscale=" + (random.nextInt(4) > 0) + " stopDelay=" + random.nextInt(5) + "s spareSeats="
                    + random.nextInt(4) / 3;
            farm.pool("clean", 2, "power={" + power + " resetAfterLogOff=true}")
                    .pool("own", 1, "dedicated=USER power={" + power + "}")
                    .pool("shared", 2, "maxSessions=2 power={" + power + "}");
        }

        /** Only the state at the end matters, so the history is short. */
        void runAndRecover() {
            run(random.nextInt(STEPS / 3));
            try {
                new Recovery(farm, this::plantBug).check(random.nextBoolean());
            } catch (AssertionError e) {
                throw new AssertionError("-Dusher.seed=" + seed + ": " + e.getMessage(), e);
            }
        }

        Farm run(int steps) {
            for (int step = 0; step < steps; step++) {
                try {
                    step(any(farm.guests()));
                } catch (AssertionError e) {
                    throw new AssertionError("-Dusher.seed=" + seed + ", step " + step + ": " + e.getMessage(), e);
                }
                plantBug();
            }
            return farm;
        }

        private void plantBug() {
            if (bug != PlantedBug.NONE) {
                farm.tamper(bug.change);
            }
        }

        private void step(Guest guest) {
            switch (random.nextInt(12)) {
                case 0, 1 -> farm.review();
                case 2, 3 ->
                    farm.power(guest.id.value())
                            .dueAction(farm.now())
                            .ifPresent(action -> calls.add(
                                    new DriverCall(farm, guest, action, bug == PlantedBug.CALL_WITHOUT_PERMIT)));
                // The newest calls are mostly the quickest, so that old ones are overtaken.
                case 4, 5, 6 -> {
                    if (!calls.isEmpty()) {
                        int index = random.nextInt(8) == 0 ? random.nextInt(calls.size()) : calls.size() - 1;
                        if (calls.get(index).step(random)) {
                            calls.remove(index);
                        }
                    }
                }
                case 7, 8 -> guest.speak();
                case 9 -> farm.arrive();
                case 10 -> people(guest);
                default -> troubles(guest);
            }
        }

        private void people(Guest guest) {
            switch (random.nextInt(10)) {
                case 0, 1, 2, 3 ->
                    farm.tell("AssignSession user=u" + random.nextInt(2) + " resource=" + any(POOLS)
                            + (random.nextBoolean() ? " mayWait=20s" : ""));
                case 4, 5, 6 -> guest.logOffAll();
                case 7 -> guest.disconnectAll();
                case 8 ->
                    farm.tell("ControlHostLogons host=" + guest.id + " control="
                            + (random.nextInt(6) == 0 ? "DRAIN" : "ENABLED"));
                default -> {
                    PowerAction action = any(PowerAction.REQUESTS);
                    // With a start, an administrator vouches that the guest is not shutting down, and with the stop of
                    // a silent host that nobody uses it.
                    if (action == PowerAction.START ? !guest.isShuttingDown() : !guest.hasUnseenLogin()) {
                        farm.apply(new ControlHostPower(guest.id, action));
                    }
                }
            }
        }

        private void troubles(Guest guest) {
            switch (random.nextInt(26)) {
                case 0 -> guest.crash();
                case 1 -> guest.powerOn();
                case 2, 3 -> guest.fallSilent();
                case 4 -> guest.register();
                case 12 -> guest.breakDown(random.nextBoolean() ? HealthCause.RDP_SERVER_DOWN : HealthCause.DISK);
                case 13, 14, 15 -> guest.repair();
                case 16 -> guest.useMemory(random.nextBoolean() ? 99 : 30);
                case 17 -> {
                    if (guest.isRunning() && farm.host(guest.id.value()).isReady()) {
                        guest.logInBySsh();
                    }
                }
                case 5, 6, 7 -> guest.finishShutdown();
                case 8, 9 -> {
                    if (!guest.isRunning()) {
                        farm.apply(new MarkHostOff(
                                guest.id, farm.power(guest.id.value()).order()));
                    }
                }
                case 10, 11 ->
                    farm.after(Duration.ofSeconds(random.nextInt(300))).tell("ExpireQueue limit=100");
                default -> farm.after(Duration.ofMillis(random.nextInt(3_000)));
            }
        }

        private <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
