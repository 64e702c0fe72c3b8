package io.usher.core.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.command.ControlHostPower;
import io.usher.core.command.MarkHostOff;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerPermit;
import io.usher.core.model.power.PowerState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random histories of users, administrators, machines that crash or fall silent, and several primaries whose driver
 * calls overlap and arrive late. The machines themselves judge: see {@link Guest}.
 *
 * <p>{@code -Dusher.seed=N} runs one history, {@code -Dusher.histories=N} more.
 */
class PowerHistoryTest {

    private static final int HISTORIES = Integer.getInteger("usher.histories", 60);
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
                Guest.USED_BEFORE, power -> power.state() == PowerState.FAILED ? power.with(MachineUse.CLEAN) : power);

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
        long first = Long.getLong("usher.seed", new Random().nextLong());
        int count = System.getProperty("usher.seed") == null ? HISTORIES : 1;
        System.out.println("Power histories from seed " + first + "; to run again: -Dusher.seed=" + first);
        List<Guest> guests = LongStream.range(0, count)
                .mapToObj(offset -> new World(first + offset, PlantedBug.NONE).run())
                .flatMap(farm -> farm.guests().stream())
                .toList();

        assertThat(guests.stream().mapToInt(Guest::arrivals).sum())
                .as("arrivals")
                .isGreaterThan(5 * count);
        assertThat(guests.stream().mapToInt(guest -> guest.boots() - 1).sum())
                .as("starts")
                .isGreaterThan(5 * count);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aPlantedBugBreaksThem(PlantedBug bug) {
        assertThatThrownBy(() -> LongStream.range(0, 2_000).forEach(seed -> new World(seed, bug).run()))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(bug.failure);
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

        Farm run() {
            for (int step = 0; step < STEPS; step++) {
                try {
                    step(any(farm.guests()));
                } catch (AssertionError e) {
                    throw new AssertionError("-Dusher.seed=" + seed + ", step " + step + ": " + e.getMessage(), e);
                }
                if (bug != PlantedBug.NONE) {
                    farm.tamper(bug.change);
                }
            }
            return farm;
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
                    PowerAction action = any(List.of(PowerAction.values()));
                    // With a start, an administrator vouches that the guest is not shutting down.
                    if (action != PowerAction.START || !guest.isShuttingDown()) {
                        farm.apply(new ControlHostPower(guest.id, action));
                    }
                }
            }
        }

        private void troubles(Guest guest) {
            switch (random.nextInt(24)) {
                case 0 -> guest.crash();
                case 1 -> guest.powerOn();
                case 2, 3 -> guest.fallSilent();
                case 4 -> guest.register();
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
