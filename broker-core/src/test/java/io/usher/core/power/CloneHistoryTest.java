package io.usher.core.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.usher.core.Seeds;
import io.usher.core.command.ResumePool;
import io.usher.core.model.LogPosition;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerState;
import io.usher.core.power.CloneCall.Bug;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random histories of pools with templates: users, updates, failovers, late and lying drivers, machines that vanish,
 * recycled ids, restores from an older backup, and rollbacks of all brokers. See {@link CloneWorld}.
 *
 * <p>{@code -Dusher.seed=N} runs one history, {@code -Dusher.histories=N} more.
 */
class CloneHistoryTest {
    private static final int HISTORIES =
            System.getProperty("usher.seed") == null ? Integer.getInteger("usher.histories", 15) : 1;
    private static final int STEPS = 6_000;

    /** Each takes away one of the rules on which the guarantees rest. */
    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    enum PlantedBug {
        DELETION_IGNORES_THE_MARK(Hypervisor.NOT_OURS, Bug.IGNORES_THE_MARK),
        DELETION_WITHOUT_PERMIT(Guest.UNDER_A_USER, Bug.DELETES_WITHOUT_PERMIT),
        DELETION_IS_NOT_VERIFIED(Hypervisor.LEAKED, Bug.TRUSTS_THE_DRIVER),
        EACH_PRIMARY_CREATES_ITS_OWN(Hypervisor.LEAKED, Bug.KEEPS_ITS_OWN_IDENTITY),
        DELETION_OVERTAKES_A_CREATION(Hypervisor.LEAKED, clones(clone -> clone.withCreation(Optional.empty()))),
        RELEASED_DESKTOP_COUNTS_AS_UNUSED(
                Hypervisor.HAS_OWNER,
                farm -> farm.tamperWithHosts(host -> host.isPersonal() && host.isReady()
                        ? host.with(host.power().orElseThrow().with(MachineUse.CLEAN))
                                .with(host.files().released(LogPosition.NONE))
                        : host)),
        RESTORED_POOL_GOES_ON(Hypervisor.TOO_MANY, PlantedBug::resumeAtOnce),
        AGENT_FORGETS_ITS_USERS(
                Hypervisor.HAS_OWNER,
                farm -> farm.hypervisor()
                        .allGuests()
                        .forEach(guest -> guest.disk().forget())),
        DELETION_DOES_NOT_WAIT_FOR_THE_AGENT(
                Hypervisor.HAS_OWNER,
                farm -> farm.tamper(
                        power -> power.state() == PowerState.DELETING && power.cause() == PowerCause.TEMPLATE
                                ? power.in(power.state(), PowerCause.LOG_OFF, power.since(), power.order())
                                : power)),
        SILENT_CLONE_IS_NOT_ASKED(Hypervisor.HAS_OWNER, farm -> farm.tamper(PlantedBug::deletedUnasked)),
        HOME_FOLDERS_COUNT_AS_UNUSED(
                Hypervisor.HAS_OWNER,
                farm -> farm.tamperWithHosts(host -> host.pool().value().equals("local") && host.isReady()
                        ? host.with(host.power().orElseThrow().with(MachineUse.CLEAN))
                        : host)),
        RELEASED_HOST_IS_FREE(
                Guest.USED_BEFORE,
                farm -> farm.tamperWithHosts(host ->
                        host.isFromTemplate() ? host : host.with(host.files().released(LogPosition.NONE)))),
        LINKED_CLONE_BECOMES_PERSONAL(
                Guest.LINKED_DESKTOP,
                clones(clone -> clone.stage() == CloneStage.PROVEN ? clone.withPersonal(true) : clone)),
        RESTORED_SITE_SEARCHES_NO_DESKTOPS(CloneWorld.NOT_RETURNED, Bug.SEARCHES_NO_DESKTOPS),
        FAILED_CLONE_IS_NEVER_DELETED(
                CloneWorld.NOT_CONVERGED,
                farm -> farm.tamper(power -> power.hasFailed(PowerAction.DELETE)
                        ? power.failed(PowerAction.DELETE, "again", farm.now().plus(Duration.ofDays(1)), power.order())
                        : power));

        private final String failure;
        private final Bug ofPrimary;
        private final Consumer<Farm> ofCore;

        PlantedBug(String failure, Bug ofPrimary) {
            this.failure = failure;
            this.ofPrimary = ofPrimary;
            ofCore = farm -> {};
        }

        PlantedBug(String failure, Consumer<Farm> ofCore) {
            this.failure = failure;
            this.ofCore = ofCore;
            ofPrimary = Bug.NONE;
        }

        private static Consumer<Farm> clones(UnaryOperator<HostClone> change) {
            return farm -> farm.tamper(
                    power -> power.cloned().map(change).map(power::with).orElse(power));
        }

        private static HostPower deletedUnasked(HostPower power) {
            boolean isAsked = power.state() == PowerState.STARTING
                    && power.use() == MachineUse.CLEAN
                    && (power.cause() == PowerCause.TEMPLATE || power.cause() == PowerCause.FAILURE)
                    && power.cloned()
                            .filter(clone -> clone.stage() == CloneStage.PROVEN)
                            .isPresent();
            return isAsked
                    ? power.in(PowerState.DELETING, power.cause(), power.since(), power.order())
                            .withStopRequested(true)
                    : power;
        }

        private static void resumeAtOnce(Farm farm) {
            List.copyOf(farm.view().pools()).stream()
                    .filter(pool -> pool.rollout().restored())
                    .forEach(pool -> farm.apply(new ResumePool(pool.id())));
        }
    }

    @Test
    void onlyEmptyClonesAreDeletedNoneLeaksAndPoolsConverge() {
        long first = Seeds.first();
        System.out.println("Clone histories from seed " + first + "; to run again: -Dusher.seed=" + first);
        int deletions = 0;
        int arrivals = 0;
        for (int offset = 0; offset < HISTORIES; offset++) {
            CloneWorld world = new CloneWorld(first + offset, Bug.NONE, farm -> {});
            try {
                Farm farm = world.run(STEPS);
                deletions += farm.hypervisor().deletions();
                arrivals += farm.hypervisor().arrivals();
                world.recover();
            } catch (AssertionError e) {
                throw new AssertionError("-Dusher.seed=" + (first + offset) + ": " + e.getMessage(), e);
            }
        }

        System.out.println(deletions + " deletions and " + arrivals + " arrivals");
        assertThat(deletions).as("deletions").isGreaterThan(3 * HISTORIES);
        assertThat(arrivals).as("arrivals").isGreaterThan(HISTORIES);
    }

    /** About one history in 1,500 has either. */
    @ParameterizedTest
    @CsvSource({"2385, a restored order to delete a host that is up", "2554, a login after an administrator's stop"})
    void aRareHistoryLosesNobodysWork(long seed, String event) {
        CloneWorld world = new CloneWorld(seed, Bug.NONE, farm -> {});

        assertThatCode(() -> {
                    world.run(STEPS);
                    world.recover();
                })
                .as(event)
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @EnumSource
    void aPlantedBugBreaksThat(PlantedBug bug) {
        Stream<String> failures = LongStream.range(0, 100).mapToObj(seed -> {
            CloneWorld world = new CloneWorld(seed, bug.ofPrimary, bug.ofCore);
            Throwable thrown = catchThrowable(() -> {
                world.run(STEPS);
                world.recover();
            });
            return thrown instanceof AssertionError ? String.valueOf(thrown.getMessage()) : "";
        });

        assertThat(failures.anyMatch(message -> message.contains(bug.failure)))
                .as(bug.failure)
                .isTrue();
    }
}
