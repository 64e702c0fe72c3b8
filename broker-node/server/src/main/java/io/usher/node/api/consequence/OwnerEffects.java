package io.usher.node.api.consequence;

import io.usher.core.event.Event;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostFiles;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.state.BrokerView;
import io.usher.proto.v1.Consequence.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a change does to the owners of dedicated hosts. */
record OwnerEffects(Transition change, Findings found) {

    private static final Effect RELEASED = Effect.notice(Kind.KIND_ACCESS_LOST, "takes these hosts from their owners");
    private static final Effect DISOWNED = Effect.grave(Kind.KIND_ACCESS_LOST, RELEASED.text());
    private static final Effect HANDED_ON =
            Effect.grave(Kind.KIND_MACHINES_HANDED_ON, "lets other users onto these hosts, with their owners' files");
    private static final Effect CLEANED = Effect.notice(
            Kind.KIND_MACHINES_HANDED_ON, "lets any user onto these hosts, with whatever is left on them");
    private static final Effect LOCKED_OUT = Effect.grave(
            Kind.KIND_ACCESS_LOST,
            "leaves the owners of these hosts without a desktop until their bindings are deleted");
    private static final Effect FORGOTTEN =
            Effect.grave(Kind.KIND_RECORDS_DELETED, "deletes these bindings, which an undo does not restore");

    void find() {
        List<HostId> removed = change.events(Event.HostRemoved.class).stream()
                .map(Event.HostRemoved::host)
                .toList();
        List<HostId> unbound = change.events(Event.BindingRemoved.class).stream()
                .map(Event.BindingRemoved::host)
                .toList();
        for (HostId host : unbound) {
            // A host that moves is removed from its pool. Otherwise the release is what the caller asks for.
            inForce(host).ifPresent(binding -> lose(binding, removed.contains(host) ? DISOWNED : RELEASED));
        }
        removed.stream()
                .filter(host -> !unbound.contains(host))
                .flatMap(host -> inForce(host).stream())
                .forEach(binding -> add(LOCKED_OUT, binding));
        change.pools().stream()
                .filter(pool -> !pool.is()
                        .settings()
                        .dedication()
                        .equals(pool.was().settings().dedication()))
                .forEach(pool -> bindingsOf(pool.is().id())
                        .filter(binding -> inForce(binding.host()).isPresent() && !holds(pool.is(), binding))
                        .forEach(binding -> lose(binding, DISOWNED)));
        change.events(Event.BindingChanged.class).forEach(event -> bound(event.binding()));
        change.events(Event.HostChanged.class).stream()
                .map(Event.HostChanged::host)
                .filter(host -> !host.files().kept())
                .flatMap(host -> change
                        .before()
                        .host(host.id())
                        .filter(was -> was.files().kept())
                        .stream())
                .forEach(was -> found.add(CLEANED, "hosts/" + was.id(), was.id().value()));
        change.events(Event.PoolDeleted.class)
                .forEach(event -> bindingsOf(event.pool()).forEach(binding -> add(FORGOTTEN, binding)));
    }

    private void bound(HostBinding binding) {
        HostFiles files = change.before().host(binding.host()).map(Host::files).orElse(HostFiles.NONE);
        if (files.kept()
                && files.owner()
                        .filter(owner ->
                                owner.isSame(binding.owner(), change.before().names()))
                        .isEmpty()) {
            String former = files.owner().map(BindingOwner::toString).orElse("an unknown owner");
            found.add(HANDED_ON, "hosts/" + binding.host(), binding.host() + " (" + former + ")");
        }
    }

    private boolean holds(Pool pool, HostBinding binding) {
        boolean isExpired = pool.settings()
                .dedication()
                .bindingUnused()
                .filter(unused -> !binding.used().plus(unused).isAfter(change.now()))
                .isPresent();
        return change.before().bindings().isInForce(pool, binding.host())
                && (!isExpired || change.before().seats(binding.host()).taken() > 0);
    }

    private void lose(HostBinding binding, Effect effect) {
        boolean isHeldBack = change.before().featureLevel().covers(FeatureLevel.KEPT_MACHINES)
                || change.before().host(binding.host()).map(Host::isPersonal).orElse(true);
        add(isHeldBack ? effect : HANDED_ON, binding);
    }

    private Optional<HostBinding> inForce(HostId host) {
        BrokerView view = change.before();
        return view.bindings()
                .find(host)
                .filter(binding ->
                        view.bindings().isInForce(view.pool(binding.pool()).orElseThrow(), host));
    }

    private Stream<HostBinding> bindingsOf(PoolId pool) {
        return change.before().bindings().all().stream()
                .filter(binding -> binding.pool().equals(pool));
    }

    private void add(Effect effect, HostBinding binding) {
        found.add(effect, "hosts/" + binding.host(), label(binding));
    }

    static String label(HostBinding binding) {
        return binding.host() + " (" + binding.owner() + ")";
    }
}
