package io.usher.core.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.ExpireQueue;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.SeatUse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The liveness property: whatever state the machines were left in, once drivers and agents work again every waiting
 * user gets a healthy host, and every machine that is not needed stops. No administrator starts, stops or resets any.
 */
final class Recovery {
    static final String STILL_WAITING = "still waits for a healthy host";
    static final String STILL_RUNNING = "machines that still run";

    /** Its fault may stay, since its pool has another host. */
    private static final HostId UNREPAIRED = new HostId("shared1");

    private final Farm farm;
    private final Runnable plantedBug;

    Recovery(Farm farm, Runnable plantedBug) {
        this.farm = farm;
        this.plantedBug = plantedBug;
    }

    /** @param withUsers false for a night in which no demand helps the machines out of their states */
    void check(boolean withUsers) {
        endFaults();
        if (withUsers) {
            requireAllServed();
        }
        pass(20, Duration.ofMinutes(5), this::logOffAll);
        farm.view().pools().stream()
                .filter(pool -> pool.settings().powerPolicy().autoscale())
                .forEach(this::requireStopped);
        List<Integer> boots = farm.guests().stream().map(Guest::boots).toList();
        pass(5, Duration.ofHours(1), () -> {});
        assertThat(farm.guests().stream().map(Guest::boots)).as("boots at rest").isEqualTo(boots);
    }

    private void endFaults() {
        for (Guest guest : farm.guests()) {
            guest.finishShutdown();
            if (!guest.id.equals(UNREPAIRED)) {
                guest.repair();
            }
            guest.useMemory(30);
            farm.accept("ControlHostLogons host=" + guest.id + " control=ENABLED");
        }
        // Requests and tickets of the history expire.
        pass(2, Duration.ofMinutes(2), this::logOffAll);
    }

    /** As many users come as there are seats, so that every host is needed. They wait for ten minutes. */
    private void requireAllServed() {
        SortedMap<String, PoolId> users = new TreeMap<>();
        for (Host host : List.copyOf(farm.view().hosts())) {
            usersFor(host).forEach(user -> users.put(user, host.pool()));
        }
        pass(30, Duration.ofSeconds(20), () -> users.forEach(this::keepWaiting));
        for (String user : users.keySet()) {
            assertThat(farm.view().sessionsOf(new UserName(user)))
                    .as("%s %s: %s", user, STILL_WAITING, powers())
                    .anyMatch(session -> session.state() == SessionState.ACTIVE
                            && !farm.guest(session.host().value()).isBroken());
        }
    }

    /** A pool that fails open may send a user to a broken host. The logon fails there, and the user asks again. */
    private void keepWaiting(String user, PoolId pool) {
        farm.guests().stream().filter(Guest::isBroken).forEach(Guest::logOffAll);
        if (farm.view().sessionsOf(new UserName(user)).stream()
                .noneMatch(session -> session.state() == SessionState.ACTIVE)) {
            farm.click(user, pool.value());
        }
    }

    /** Without auto-power, only the machines of owners and those that a pool resets are started. */
    private List<String> usersFor(Host host) {
        Optional<HostBinding> binding = farm.view().bindings().find(host.id());
        if (binding.isPresent()) {
            return List.of(binding.get().owner().ownerName());
        }
        PowerPolicy policy =
                farm.view().pool(host.pool()).orElseThrow().settings().powerPolicy();
        boolean isManaged = policy.autoscale()
                || (policy.resetAfterLogOff() && farm.power(host.id().value()).cause() != PowerCause.ADMINISTRATOR);
        if (!isManaged || farm.guest(host.id().value()).isBroken()) {
            return List.of();
        }
        long seats =
                policy.resetAfterLogOff() ? 1 : SeatUse.of(farm.view(), host).seats();
        return LongStream.range(0, seats)
                .mapToObj(seat -> host.id() + "-user" + seat)
                .toList();
    }

    /** The pools keep no spare seat or one. */
    private void requireStopped(Pool pool) {
        assertThat(farm.view().hostsOf(pool.id()).stream()
                        .map(Host::id)
                        .filter(id -> farm.guest(id.value()).isRunning()))
                .as("%s: %s", STILL_RUNNING, powers())
                .hasSizeLessThanOrEqualTo(pool.settings().powerPolicy().spareSeats());
    }

    private void pass(int rounds, Duration each, Runnable users) {
        for (int round = 0; round < rounds; round++) {
            users.run();
            farm.after(each).apply(new ExpireQueue(100));
            farm.guests().forEach(Guest::speak);
            farm.guests().stream().filter(guest -> !guest.isRunning()).forEach(Guest::fallSilent);
            farm.review();
            plantedBug.run();
            farm.guests().forEach(guest -> farm.drive(guest.id));
            farm.arrive();
        }
    }

    private void logOffAll() {
        farm.guests().forEach(Guest::logOffAll);
    }

    private List<String> powers() {
        return farm.view().hosts().stream()
                .map(host -> "\n" + host.id() + " " + host.status().state() + " " + host.power())
                .toList();
    }
}
