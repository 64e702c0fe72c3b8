package io.usher.node.api.consequence;

import io.usher.core.decide.clone.CloneRules;
import io.usher.core.decide.clone.Protection;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.state.BrokerView;
import io.usher.node.api.consequence.Transition.PoolChange;
import io.usher.proto.v1.Consequence.Kind;
import java.util.List;
import java.util.Optional;

/** Which machines a change erases, at once or through their pool's power policy. */
record MachineEffects(Transition change, Findings found) {

    private static final Effect ORDERED = Effect.notice(Kind.KIND_MACHINES_ERASED, "erases all files on");
    private static final Effect RESET =
            Effect.grave(Kind.KIND_MACHINES_ERASED, "erases all files on these hosts, as soon as they are empty");
    private static final Effect DELETED =
            Effect.grave(Kind.KIND_MACHINES_ERASED, "deletes machines with their files, as soon as they are empty");
    private static final Effect DISPOSABLE = Effect.grave(
            Kind.KIND_PROTECTION_WEAKENED, "lets these pools erase the files that users save on their hosts");
    private static final Effect UNKEPT =
            Effect.grave(Kind.KIND_MACHINES_ERASED, "no longer keeps these machines, which may hold users' files");
    private static final Effect REPLACED =
            Effect.notice(Kind.KIND_MACHINES_ERASED, "replaces these machines with new clones");
    private static final Effect UNINSTALLED = Effect.grave(
            Kind.KIND_ACCESS_LOST, "returns to a template that may lack applications published or changed since");

    void find() {
        change.hosts().forEach(this::erasures);
        for (PoolChange pool : change.pools()) {
            deletions(pool);
            if (pool.is().settings().disposableHomes() && !pool.was().settings().disposableHomes()) {
                disposal(pool.is());
            }
            if (!pool.is().rollout().trial().equals(pool.was().rollout().trial())) {
                pool.is().rollout().trial().ifPresent(version -> replacements(pool, version));
            }
        }
    }

    private void erasures(Host host) {
        Optional<Host> was = change.before().host(host.id());
        boolean wasDue = was.filter(
                        known -> known.machine().equals(host.machine()) && isResetAfterUse(change.before(), known))
                .isPresent();
        if (isResetAfterUse(change.after(), host) && !wasDue) {
            add(RESET, host);
        }
        if (CloneRules.isWrongKind(change.after(), host)
                && isDisposable(host)
                && was.filter(known -> CloneRules.isWrongKind(change.before(), known))
                        .isEmpty()) {
            add(REPLACED, host);
        }
        if (isBeingErased(host) && was.filter(MachineEffects::isBeingErased).isEmpty()) {
            add(ORDERED, host);
        }
    }

    private static boolean isResetAfterUse(BrokerView view, Host host) {
        return view.pool(host.pool()).orElseThrow().settings().powerPolicy().resetAfterLogOff()
                && host.machine().isPresent()
                && host.power().orElseThrow().use() == MachineUse.USED
                && Protection.fromReset(view, host).yieldsToPool();
    }

    private static boolean isBeingErased(Host host) {
        return host.powerState() == PowerState.RESETTING || host.powerState() == PowerState.DELETING;
    }

    /** Which of the clones go depends on which become empty first. */
    private void deletions(PoolChange pool) {
        int limit = pool.is().settings().powerPolicy().machineLimit();
        List<Host> clones = clonesOf(pool.is());
        long count = Math.min(
                clones.size() - limit,
                clones.stream().filter(this::isDisposable).count());
        if (count > 0 && limit < pool.was().settings().powerPolicy().machineLimit()) {
            found.add(
                    DELETED,
                    "pools/" + pool.is().id(),
                    count + " in pool " + pool.is().id());
        }
    }

    private void disposal(Pool pool) {
        found.add(DISPOSABLE, "pools/" + pool.id(), pool.id().value());
        clonesOf(pool).stream()
                .filter(host -> isDisposable(host)
                        && !Protection.fromDeletion(change.before(), host).yieldsToPool())
                .forEach(host -> add(UNKEPT, host));
    }

    private void replacements(PoolChange pool, TemplateVersion version) {
        clonesOf(pool.is()).stream()
                .filter(host ->
                        isDisposable(host) && host.cloned().orElseThrow().version() != version.number())
                .forEach(host -> add(REPLACED, host));
        if (version.number() > pool.was().rollout().versions()) {
            return;
        }
        LogPosition left = lastLeft(pool.is(), version.template());
        change.after().resources().stream()
                .filter(resource -> resource.kind() == ResourceKind.APPLICATION
                        && resource.settings().pools().contains(pool.is().id())
                        && resource.changed().compareTo(left) >= 0)
                .forEach(resource -> found.add(
                        UNINSTALLED, "resources/" + resource.id(), resource.id().value()));
    }

    /** When the pool was last set to another template. Brokers cannot ask a template what it has installed. */
    private LogPosition lastLeft(Pool pool, Machine template) {
        return change.before().security().audit().stream()
                .filter(entry -> entry.changes().stream()
                        .anyMatch(one -> one.field().equals("template")
                                && one.object().equals("pools/" + pool.id())
                                && one.before().equals(template.value())))
                .map(entry -> new LogPosition(entry.position().index(), 0))
                .reduce(LogPosition.NONE, (earlier, later) -> later);
    }

    private List<Host> clonesOf(Pool pool) {
        return change.before().hostsOf(pool.id()).stream()
                .filter(host -> host.cloned().isPresent() && !isBeingErased(host))
                .toList();
    }

    private boolean isDisposable(Host host) {
        return Protection.fromDeletion(change.after(), host).yieldsToPool();
    }

    private void add(Effect effect, Host host) {
        found.add(
                effect,
                "hosts/" + host.id(),
                change.before()
                        .bindings()
                        .find(host.id())
                        .map(OwnerEffects::label)
                        .orElse(host.id().value()));
    }
}
