package io.usher.core.decide;

import io.usher.core.command.CommandContext;
import io.usher.core.event.Event;
import io.usher.core.event.SessionChange;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostFiles;
import io.usher.core.model.host.HostMemory;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionStatus;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the site learns from the {@link HostMemory} of an agent that registers. An owner may be root on their desktop,
 * so an agent can always keep its host from other users, but gets an owner only where it could have got any user.
 */
final class Recollection {

    private final BrokerView view;
    private final CommandContext context;
    private final Host before;
    private final Pool pool;
    private final Optional<HostMemory> memory;
    private final Optional<BindingOwner> forgottenOwner;
    private final boolean isRolledBack;

    /** @param before the host as the site knows it, or is about to create it */
    Recollection(BrokerView view, CommandContext context, Host before, Optional<HostMemory> reported) {
        this.view = view;
        this.context = context;
        this.before = before;
        pool = view.pool(before.pool()).orElseThrow();
        // A machine's snapshot may hold a memory from a lost history, which would have it reset again and again.
        boolean isJustReset = pool.settings().powerPolicy().resetAfterLogOff()
                && before.use() == MachineUse.RESET
                && before.powerState() != PowerState.OFF;
        memory = reported.map(known -> isJustReset ? HostMemory.NONE : known);
        forgottenOwner = memory.filter(known -> known.hasNewerOwner(before)).flatMap(HostMemory::owner);
        // The log may have grown past the agent's revision again.
        boolean wasThoughtFree = view.host(before.id()).isPresent()
                && !before.hasOwnersFiles()
                && binding().isEmpty();
        isRolledBack = (forgottenOwner.isPresent() && wasThoughtFree)
                || memory.filter(known -> known.revision() >= context.position().index())
                        .isPresent();
    }

    /** Whether tickets for the host may have been issued to the wrong users. */
    boolean voidsTickets() {
        return isRolledBack || forgottenOwner.isPresent();
    }

    /** The host with what its agent knows. */
    Host host() {
        Host doubted = isRolledBack ? view.bindings().doubted(pool, before) : before;
        HostFiles files = doubted.files().withRemembered(memory.isPresent());
        if (forgottenOwner.isPresent()) {
            return doubted.used()
                    .with(files.of(forgottenOwner.get(), memory.orElseThrow().ownerRevision()));
        }
        boolean isUsed = memory.map(known -> known.showsUse(before)).orElse(files.unasked());
        Host host = isUsed && doubted.use() != MachineUse.USED ? doubted.used() : doubted;
        // Until the pool is resumed, a user whose desktop has yet to be found must not be bound to a spare one.
        boolean isSpare = !isUsed && host.isFromTemplate() && !host.isPersonal();
        boolean staysInDoubt = isSpare && (isRolledBack || pool.rollout().restored());
        return host.with(files.unasked() && !staysInDoubt ? files.asked(isUsed || host.isPersonal()) : files);
    }

    /** What follows for other objects. */
    List<Event> events() {
        List<Event> events = new ArrayList<>();
        if (isRolledBack) {
            view.pools().forEach(each -> doubt(each, events));
        }
        if (voidsTickets()) {
            view.sessionsOn(before.id()).stream()
                    .filter(this::isMisplaced)
                    .map(this::ended)
                    .forEach(events::add);
        }
        forgottenOwner.ifPresent(owner -> giveBack(owner, events));
        return events;
    }

    /** As after a restore. Other agents may have registered already, so only hosts that cannot tell are doubted. */
    private void doubt(Pool each, List<Event> events) {
        boolean hasClones = each.settings().powerPolicy().template().isPresent()
                || view.hostsOf(each.id()).stream().anyMatch(Host::isFromTemplate);
        if (hasClones && !each.rollout().restored()) {
            events.add(new Event.PoolChanged(each.with(each.rollout().withRestored(true))));
        }
        for (Host host : view.hostsOf(each.id())) {
            if (!host.id().equals(before.id())
                    && (host.isFromTemplate() || !host.files().remembered())) {
                Host doubted = view.bindings().doubted(each, host);
                if (!doubted.equals(host)) {
                    events.add(OwnersFiles.changed(doubted));
                }
            }
        }
    }

    /** Whether its user was assigned a moment ago, and would find the files of another. */
    private boolean isMisplaced(Session session) {
        if (session.status().confirmed().isPresent()
                || !session.grant().leaseEnds().isAfter(context.now())) {
            return false;
        }
        if (forgottenOwner.isEmpty()) {
            return pool.settings().powerPolicy().resetAfterLogOff()
                    && memory.orElseThrow().showsUse(before);
        }
        return BindingOwner.of(forgottenOwner.get().ownerMode(), session.user(), session.client())
                .filter(this::isForgottenOwner)
                .isEmpty();
    }

    private Event ended(Session session) {
        SessionStatus status = session.status().ended(EndReason.GONE_FROM_HOST, context.now());
        return new Event.SessionChanged(session.with(status, context.position()), SessionChange.ENDED);
    }

    private void giveBack(BindingOwner owner, List<Event> events) {
        if (binding().filter(present -> isForgottenOwner(present.owner())).isPresent()) {
            return;
        }
        binding().ifPresent(other -> events.add(new Event.BindingRemoved(before.id())));
        if (mayBind(owner)) {
            events.add(new Event.BindingChanged(
                    new HostBinding(before.id(), pool.id(), owner, context.now(), context.position())));
        }
    }

    private boolean mayBind(BindingOwner owner) {
        boolean wasRemoved = view
                .security()
                .enrollments()
                .of(JoinPurpose.HOST, before.id().value())
                .stream()
                .anyMatch(Enrollment::removed);
        return before.files().owner().isEmpty()
                && !wasRemoved
                && owner.ownerMode() == pool.settings().dedication().dedicated()
                && !pool.settings().powerPolicy().resetAfterLogOff()
                && view.bindings().of(pool.id(), owner).isEmpty()
                && view.bindings().all().size() < Limits.BINDINGS;
    }

    private boolean isForgottenOwner(BindingOwner owner) {
        return forgottenOwner.orElseThrow().isSame(owner, view.names());
    }

    private Optional<HostBinding> binding() {
        return view.bindings()
                .find(before.id())
                .filter(binding -> binding.pool().equals(pool.id()));
    }
}
