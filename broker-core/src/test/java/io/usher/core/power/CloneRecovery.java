package io.usher.core.power;

import static io.usher.core.power.CloneWorld.MAX;
import static io.usher.core.power.CloneWorld.NOT_CONVERGED;
import static io.usher.core.power.CloneWorld.POOLS;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.EndSession;
import io.usher.core.decide.clone.CloneRules;
import io.usher.core.decide.clone.Protection;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.SessionState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The end of a {@link CloneWorld}, in which nothing fails any more. */
final class CloneRecovery {

    private final CloneWorld world;
    private final Farm farm;
    private final Hypervisor hypervisor;

    CloneRecovery(CloneWorld world, Farm farm) {
        this.world = world;
        this.farm = farm;
        hypervisor = farm.hypervisor();
    }

    /**
     * Once faults end and the template works, every seat can be had, and afterwards only spare machines of the current
     * version remain. An administrator is needed only after a restore, for personal desktops, and for machines that
     * were {@linkplain Hypervisor#isRecreated created again}.
     */
    void recover() {
        farm.dedicate("own", DedicationMode.USER);
        farm.dedicate("shared", DedicationMode.OFF);
        for (String pool : POOLS) {
            farm.setTemplate(pool, Optional.of("two"), MAX);
            farm.accept("ControlPoolLogons pool=" + pool + " control=ENABLED");
        }
        world.pass(8, Duration.ofMinutes(20), this::deleteKeptMachines);
        List<String> users = POOLS.stream()
                .flatMap(pool -> IntStream.range(0, Set.of("local", "shared").contains(pool) ? 2 * MAX : MAX)
                        .mapToObj(seat -> pool + "-" + seat))
                .toList();
        world.pass(
                40,
                Duration.ofSeconds(15),
                () -> users.stream()
                        .filter(user -> !isServed(user))
                        .forEach(user -> farm.click(user, user.replaceFirst("-.*", ""))));
        assertThat(users).as("%s: %s", NOT_CONVERGED, states()).allMatch(this::isServed);
        world.pass(6, Duration.ofMinutes(5), () -> hypervisor.guests().forEach(Guest::logOffAll));
        assertThat(hypervisor.count(new PoolId("own"))).as("personal desktops").isEqualTo(MAX);
        assertThat(farm.view().hosts().stream()
                        .filter(host ->
                                !host.isPersonal() && !host.pool().value().equals("local"))
                        .flatMap(host -> host.cloned().stream()))
                .as("%s: %s", NOT_CONVERGED, states())
                .hasSizeLessThanOrEqualTo(2)
                .allMatch(clone -> clone.template().id().equals("two"));
    }

    private void deleteKeptMachines() {
        // A machine that has been off since a rollback pauses the pools when it runs again.
        hypervisor.guests().forEach(Guest::powerOn);
        hypervisor.guests().forEach(Guest::speak);
        world.resume();
        hypervisor.guests().forEach(Guest::logOffAll);
        for (Host host : List.copyOf(farm.view().hosts())) {
            farm.tell("DeleteBinding host=" + host.id());
            if (host.isFromTemplate()
                    && (!Protection.fromDeletion(farm.view(), host).yieldsToPool()
                            || hypervisor.isRecreated(host)
                            || isMute(host))) {
                List.copyOf(farm.view().sessionsOn(host.id()))
                        .forEach(session -> farm.apply(new EndSession(session.id())));
                hypervisor.reset(farm.host(host.id().value()));
            }
        }
    }

    /** A clone that has worked and no longer starts is not deleted unasked. */
    private boolean isMute(Host host) {
        return host.powerState() == PowerState.FAILED
                && host.cloned()
                        .filter(clone -> clone.stage() == CloneStage.PROVEN)
                        .isPresent()
                && CloneRules.needsAsking(farm.view(), host);
    }

    private List<String> states() {
        return farm.view().hosts().stream()
                .map(host -> "\n" + host.id() + " " + host.status().state() + " "
                        + farm.view().seats(host.id()) + " "
                        + host.status().load().logins() + " logins " + host.power())
                .toList();
    }

    private boolean isServed(String user) {
        return farm.view().sessionsOf(new UserName(user)).stream()
                .anyMatch(session -> session.state() == SessionState.ACTIVE);
    }
}
