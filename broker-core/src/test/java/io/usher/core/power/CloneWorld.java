package io.usher.core.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.DeleteBinding;
import io.usher.core.command.EndSession;
import io.usher.core.command.ExpireQueue;
import io.usher.core.command.MarkHostLost;
import io.usher.core.forecast.DuePower;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerState;
import io.usher.core.state.StateImage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/** One random history of pools with templates. The machines judge it: see {@link Hypervisor} and {@link Guest}. */
final class CloneWorld {
    static final String NOT_CONVERGED = "has not converged";
    static final String NOT_RETURNED = "has not come back to its owner";

    static final List<String> POOLS = List.of("clean", "local", "own", "shared");
    private static final List<String> RESOURCES = List.of("clean", "desk", "local", "own", "shared");
    private static final List<String> TEMPLATES = List.of("one", "two", Hypervisor.BROKEN);
    static final int MAX = 3;

    private final Farm farm = new Farm();
    private final Hypervisor hypervisor = farm.hypervisor();
    private final List<CloneCall> calls = new ArrayList<>();
    private final List<CloneCall> stalled = new ArrayList<>();
    private final Random random;
    private final CloneCall.Bug bugOfPrimary;
    private final Consumer<Farm> bugOfCore;
    private StateImage backup;
    private StateImage snapshot;
    private boolean isRestored;
    private boolean isRolledBack;

    CloneWorld(long seed, CloneCall.Bug bugOfPrimary, Consumer<Farm> bugOfCore) {
        this.bugOfPrimary = bugOfPrimary;
        this.bugOfCore = bugOfCore;
        random = new Random(seed);
        String power = "stopDelay=" + random.nextInt(5) + "s startTimeout=" + (20 + random.nextInt(300))
                + "s spareSeats=" + random.nextInt(2) + " minHosts=" + random.nextInt(4) / 3;
        if (random.nextInt(5) == 0) {
            farm.withoutMemory();
        }
        farm.pool("desk", 2, "dedicated=USER")
                .templatePool("local", MAX, "maxSessions=2 disposableHomes=false", power)
                .templatePool("clean", MAX, "", power + " resetAfterLogOff=true")
                .templatePool("own", MAX, "dedicated=USER", power)
                .templatePool("shared", MAX, "maxSessions=2", power)
                .review();
        backup = farm.view().image();
        snapshot = backup;
    }

    Farm run(int steps) {
        for (int step = 0; step < steps; step++) {
            if (random.nextInt(150) == 0) {
                disaster();
            } else {
                step(any(List.copyOf(farm.view().hosts())));
            }
            bugOfCore.accept(farm);
            check();
        }
        return farm;
    }

    /** Until its administrator has looked, a restored site does not know the machines that are newer than it. */
    private void check() {
        if (!isRestored) {
            assertThat(hypervisor.unknown()).as(Hypervisor.LEAKED).isEmpty();
        }
    }

    /** Brokers that were rolled back go on creating machines until an agent tells them. */
    private void checkMaximum() {
        if (isRolledBack) {
            return;
        }
        POOLS.forEach(pool -> assertThat(hypervisor.count(new PoolId(pool)))
                .as(Hypervisor.TOO_MANY)
                .isLessThanOrEqualTo(MAX));
    }

    private void step(Host host) {
        Optional<Guest> guest = farm.guestOf(host.id());
        switch (random.nextInt(20)) {
            case 0, 1 -> farm.review();
            case 2, 3, 4, 5 -> {
                if (host.isFromTemplate()) {
                    CloneCall.due(farm, host.id(), bugOfPrimary).ifPresent(calls::add);
                } else {
                    farm.drive(host.id());
                }
            }
            case 6, 7, 8, 9, 10, 11 -> callDriver();
            case 12, 13, 14, 15 -> guest.ifPresent(Guest::speak);
            case 16 -> farm.arrive();
            case 17, 18 -> people(host, guest);
            default -> troubles(host, guest);
        }
    }

    /** The newest calls are mostly the quickest, and some stall for long, so that they are overtaken. */
    private void callDriver() {
        if (!stalled.isEmpty() && random.nextInt(40) == 0) {
            calls.add(stalled.remove(random.nextInt(stalled.size())));
        }
        if (calls.isEmpty()) {
            return;
        }
        int index = random.nextInt(8) == 0 ? random.nextInt(calls.size()) : calls.size() - 1;
        if (random.nextInt(20) == 0) {
            stalled.add(calls.remove(index));
        } else if (calls.get(index).step(random)) {
            calls.remove(index);
        }
        checkMaximum();
    }

    private void people(Host host, Optional<Guest> guest) {
        switch (random.nextInt(21)) {
            case 0, 1, 2, 3, 4, 5, 6 ->
                farm.tell("AssignSession user=u" + random.nextInt(3) + " resource=" + any(RESOURCES)
                        + (random.nextBoolean() ? " mayWait=60s" : ""));
            case 7, 8, 9, 10, 11, 12 -> guest.ifPresent(Guest::logOffAll);
            case 13 -> guest.ifPresent(Guest::disconnectAll);
            case 14 -> release(host, guest);
            case 15 ->
                farm.tell("ControlHostLogons host=" + host.id() + " control="
                        + (random.nextInt(6) == 0 ? "DRAIN" : "ENABLED"));
            case 16 -> farm.apply(new ControlHostPower(host.id(), PowerAction.START));
            case 17 -> {
                // With a stop or a reset of a silent host, an administrator vouches that nobody uses it.
                if (guest.filter(Guest::hasUnseenLogin).isEmpty()) {
                    if (random.nextBoolean()) {
                        hypervisor.reset(host);
                    } else {
                        farm.apply(new ControlHostPower(host.id(), PowerAction.STOP));
                    }
                }
            }
            case 18 -> guest.filter(known -> random.nextInt(4) == 0).ifPresent(known -> bind(host, known));
            default -> administer(any(POOLS));
        }
    }

    private void administer(String pool) {
        switch (random.nextInt(8)) {
            case 0, 1 -> farm.setTemplate(pool, Optional.of(any(TEMPLATES)), random.nextInt(4) == 0 ? 1 : MAX);
            case 2 -> farm.setTemplate(pool, Optional.of("one").filter(kept -> random.nextInt(3) > 0), MAX);
            case 3 ->
                farm.dedicate(
                        any(List.of("own", "shared")), random.nextBoolean() ? DedicationMode.USER : DedicationMode.OFF);
            default -> resume();
        }
    }

    private void bind(Host host, Guest guest) {
        String user = "u" + random.nextInt(3);
        if (farm.tell("CreateBinding pool=" + host.pool() + " host=" + host.id() + " ownerMode=USER ownerName=" + user)
                instanceof Answer) {
            guest.disk().bindByHand(user);
        }
    }

    private void release(Host host, Optional<Guest> guest) {
        boolean isCleaned =
                !host.isFromTemplate() && farm.view().sessionsOn(host.id()).isEmpty() && random.nextBoolean();
        if (isCleaned) {
            guest.orElseThrow().disk().removeFiles();
        }
        farm.apply(new DeleteBinding(host.id(), isCleaned));
    }

    private void disaster() {
        boolean isRollback = farm.agentsRemember() && random.nextInt(3) > 0;
        switch (random.nextInt(6)) {
            case 0, 1, 2, 3 -> save();
            case 4 -> lose(isRollback);
            default -> {
                workAfterSaving();
                lose(isRollback);
            }
        }
    }

    private void save() {
        backup = farm.view().image();
        if (farm.view().hosts().stream().noneMatch(this::isBeingErased)) {
            snapshot = backup;
        }
    }

    /** By chance alone, machines are seldom both unused at a snapshot and used before the rollback. */
    private void workAfterSaving() {
        resume();
        POOLS.forEach(pool -> farm.setTemplate(pool, Optional.of("one"), MAX));
        pass(1, Duration.ZERO, () -> {});
        save();
        String user = "u" + random.nextInt(3);
        pass(2, Duration.ZERO, () -> RESOURCES.forEach(resource -> farm.click(user, resource)));
    }

    private void lose(boolean isRollback) {
        if (isRollback) {
            rollBack();
        } else {
            restore();
        }
    }

    /** The limit that the manual names: brokers that are rolled back finish an erasure that they had begun. */
    private boolean isBeingErased(Host host) {
        return host.power()
                .filter(power -> power.stopRequested()
                        || power.state() == PowerState.RESETTING
                        || (power.state() == PowerState.DELETING && !DuePower.awaitsReport(farm.view(), host)))
                .isPresent();
    }

    private void restore() {
        farm.restore(backup);
        snapshot = farm.view().image();
        List<Guest> madeSince = hypervisor.forgottenGuests();
        loseHistory();
        if (!farm.agentsRemember()) {
            List.copyOf(farm.view().sessions()).forEach(session -> farm.apply(new EndSession(session.id())));
            // The backup does not know who has got which host since, so its bindings need an administrator's check.
            List.copyOf(farm.view().bindings().all()).forEach(binding -> farm.apply(new DeleteBinding(binding.host())));
        } else if (random.nextBoolean()) {
            pass(2, Duration.ofMinutes(1), () -> {});
            madeSince.stream().filter(guest -> !guest.disk().wasBoundByHand()).forEach(this::checkReturned);
        }
    }

    private void checkReturned(Guest guest) {
        Pool pool = farm.view().pool(guest.pool).orElseThrow();
        if (pool.settings().dedication().isOn()
                && pool.settings().powerPolicy().template().isPresent()) {
            guest.disk()
                    .owner()
                    .ifPresent(owner -> assertThat(farm.view()
                                    .bindings()
                                    .of(pool.id(), new BindingOwner(DedicationMode.USER, owner.value())))
                            .as("%s %s", guest.id, NOT_RETURNED)
                            .isPresent());
        }
    }

    /** Half of the machines are off, and cannot tell what has happened. */
    private void rollBack() {
        hypervisor.allGuests().filter(guest -> random.nextBoolean()).forEach(Guest::crash);
        farm.rollBack(snapshot);
        hypervisor.rolledBack();
        isRolledBack = true;
        loseHistory();
        if (random.nextBoolean()) {
            // The primary is quicker than the agents, and has a reason to delete machines.
            farm.setTemplate(any(List.of("local", "own")), Optional.empty(), 0);
            hypervisor.guests().stream().filter(guest -> !guest.isRunning()).forEach(Guest::fallSilent);
            for (int round = 0; round < 3; round++) {
                farm.review();
                bugOfCore.accept(farm);
                farm.driveAll();
            }
        }
    }

    /** The former brokers are dead, and so are their calls. */
    private void loseHistory() {
        calls.clear();
        stalled.clear();
        isRestored = true;
        farm.after(Duration.ofMinutes(2 + random.nextInt(20)));
        if (bugOfPrimary != CloneCall.Bug.SEARCHES_NO_DESKTOPS) {
            hypervisor.searchDesktops();
        }
    }

    void resume() {
        hypervisor.deleteUnknown();
        POOLS.forEach(pool -> farm.accept("ResumePool id=" + pool));
        isRestored = false;
        isRolledBack = false;
    }

    private void troubles(Host host, Optional<Guest> guest) {
        switch (random.nextInt(24)) {
            case 0 -> guest.ifPresent(Guest::crash);
            case 1 -> guest.ifPresent(Guest::powerOn);
            case 2, 3 -> guest.ifPresent(Guest::fallSilent);
            case 4, 5 -> hypervisor.vanish(host, random.nextBoolean());
            // After the permit for a stop, nothing could protect a login.
            case 6, 9, 10 ->
                guest.filter(known -> known.isRunning() && host.isUp())
                        .filter(known -> !host.power().orElseThrow().stopRequested()
                                && !host.power().orElseThrow().mayBeStopped(farm.now()))
                        .ifPresent(Guest::logInBySsh);
            case 7, 8 -> farm.after(Duration.ofSeconds(random.nextInt(300))).tell("ExpireQueue limit=100");
            default -> farm.after(Duration.ofMillis(random.nextInt(3_000)));
        }
    }

    /** See {@link CloneRecovery}. */
    void recover() {
        calls.clear();
        stalled.clear();
        new CloneRecovery(this, farm).recover();
    }

    void pass(int rounds, Duration each, Runnable users) {
        for (int round = 0; round < rounds; round++) {
            farm.after(each).apply(new ExpireQueue(100));
            for (Host host : List.copyOf(farm.view().hosts())) {
                if (farm.guestOf(host.id()).filter(Guest::isRunning).isEmpty()) {
                    farm.apply(new MarkHostLost(host.id(), host.incarnation(), Duration.ofMinutes(1)));
                }
            }
            users.run();
            farm.settle().arrive();
            bugOfCore.accept(farm);
            check();
            checkMaximum();
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
