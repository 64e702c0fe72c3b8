package io.usher.node.power.reconcile;

import io.usher.core.command.AdoptClone;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.Presence;
import io.usher.core.state.BrokerView;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.clone.Mark;
import io.usher.node.power.reconcile.PowerReconciler.Driver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks on the hypervisor for personal desktops that a pool has created in a history that the site has lost, and gives
 * them back to their hosts. Their agents cannot help: they are refused, and mostly off. A primary looks once, since it
 * cannot know whether it was rolled back, and again when the pool is paused.
 *
 * @param template of the pool
 * @param isPaused see {@link Rollout#restored()}
 */
record DesktopSearch(PoolId pool, Machine template, boolean isPaused) {

    private static final Logger LOG = LoggerFactory.getLogger(DesktopSearch.class);

    /** The site's hosts before the driver is asked. */
    record Known(String site, List<Host> hosts) {

        static Known of(BrokerView view) {
            return new Known(view.site().orElseThrow().id().value(), List.copyOf(view.hosts()));
        }
    }

    /** One for each pool that creates personal desktops. */
    static List<DesktopSearch> of(BrokerView view) {
        return view.pools().stream()
                .filter(pool -> view.featureLevel().covers(FeatureLevel.KEPT_MACHINES))
                .filter(pool -> pool.settings().dedication().isOn())
                .flatMap(pool -> pool.settings().powerPolicy().template().stream()
                        .map(template -> new DesktopSearch(
                                pool.id(), template, pool.rollout().restored())))
                .toList();
    }

    /** Returns the commands for the machines that it finds. */
    List<AdoptClone> run(Driver driver, Known known) throws DriverException, InterruptedException {
        Set<String> ids = known.hosts().stream()
                .flatMap(host -> host.machine().stream())
                .filter(machine -> machine.driver().equals(template.driver()))
                .map(Machine::id)
                .collect(Collectors.toSet());
        DriverCall call = DriverCall.within(driver.timeout(), template.id(), pool.value());
        List<AdoptClone> found = new ArrayList<>();
        for (var machine : driver.cloning().list(call, ids).entrySet()) {
            Optional<AdoptClone> command = ids.contains(machine.getKey())
                    ? Optional.empty()
                    : Mark.parse(machine.getValue(), known.site()).flatMap(mark -> adoption(machine.getKey(), mark));
            if (command.isPresent()) {
                ifVacant(driver, known, command.get()).ifPresent(found::add);
            }
        }
        return found;
    }

    private Optional<AdoptClone> adoption(String id, Mark mark) {
        try {
            CloneIdentity identity = new CloneIdentity(new Machine(template.driver() + ":" + id), mark.uuid());
            return Optional.of(new AdoptClone(new HostId(mark.host()), pool, identity, Optional.empty()));
        } catch (IllegalArgumentException e) {
            LOG.warn("ignoring a machine of driver {} with a damaged mark: {}", template.driver(), e.getMessage());
            return Optional.empty();
        }
    }

    /** A host whose present machine exists keeps that; 'usher pool check' lists the other. */
    private Optional<AdoptClone> ifVacant(Driver driver, Known known, AdoptClone command)
            throws DriverException, InterruptedException {
        Optional<Host> host = known.hosts().stream()
                .filter(each -> each.id().equals(command.host()))
                .findFirst();
        Optional<CloneIdentity> present = host.flatMap(Host::cloned).flatMap(HostClone::identity);
        if (present.isEmpty()) {
            return Optional.of(command);
        }
        Machine machine = present.get().machine();
        Mark mark = new Mark(known.site(), command.host().value(), present.get().uuid());
        boolean isGone = host.orElseThrow().pool().equals(pool)
                && machine.driver().equals(template.driver())
                && driver.cloning()
                                .inspect(driver.call(machine, command.host()), mark)
                                .next(PowerAction.DELETE, false)
                        == Presence.Step.DONE;
        return isGone
                ? Optional.of(new AdoptClone(command.host(), pool, command.identity(), Optional.of(machine)))
                : Optional.empty();
    }
}
