package io.usher.core.decide;

import io.usher.core.command.Answer;
import io.usher.core.command.Answer.BindingAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateBinding;
import io.usher.core.command.DeleteBinding;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.clone.CloneRules;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Refusals;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.BindingChanged;
import io.usher.core.event.Event.BindingRemoved;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostFiles;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Rules of dedicated hosts, except the binding by first use. */
final class BindingDecider {

    static final CommandTable<BindingDecider> COMMANDS = CommandTable.of(BindingDecider::new)
            .on(CreateBinding.class, BindingDecider::create)
            .on(DeleteBinding.class, BindingDecider::delete);

    private final BrokerView view;
    private final CommandContext context;

    BindingDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /** Also allowed in a pool whose hosts are not dedicated, so that it can be prepared; there it has no effect. */
    private Ruling create(CreateBinding command) {
        if (view.pool(command.pool()).isEmpty()) {
            return PoolDecider.notFound(command.pool());
        }
        Optional<Host> host = view.host(command.host());
        if (host.isEmpty()) {
            return HostDecider.notFound(command.host());
        }
        if (!host.get().pool().equals(command.pool())) {
            return Ruling.refuse(
                    RefusalReason.HOST_IN_OTHER_POOL,
                    "host",
                    command.host(),
                    "expected",
                    host.get().pool(),
                    "found",
                    command.pool());
        }
        boolean mayBeDeleted = host.get().cloned().isPresent()
                && host.get().power().orElseThrow().mayBeStopped(context.now());
        return mayBeDeleted ? Ruling.refuse(RefusalReason.HOST_POWER_BUSY, "host", command.host()) : bind(command);
    }

    private Ruling bind(CreateBinding command) {
        Optional<HostBinding> other =
                view.bindings().find(command.host()).or(() -> view.bindings().of(command.pool(), command.owner()));
        if (other.isPresent()) {
            return Ruling.refuse(
                    RefusalReason.BINDING_EXISTS,
                    "pool",
                    command.pool(),
                    "host",
                    other.get().host(),
                    "owner",
                    other.get().owner());
        }
        if (view.bindings().all().size() >= Limits.BINDINGS) {
            return Refusals.tooManyBindings();
        }
        HostBinding binding =
                new HostBinding(command.host(), command.pool(), command.owner(), context.now(), context.position());
        return Ruling.answer(new BindingAnswer(binding), new BindingChanged(binding));
    }

    private Ruling delete(DeleteBinding command) {
        Optional<Host> cleaned = view.host(command.host()).filter(host -> command.cleaned() && host.hasOwnersFiles());
        if (cleaned.filter(Host::isFromTemplate).isPresent()) {
            return CloneRules.refuse(cleaned.get(), "it cannot go to any other user; 'usher host reset' deletes it");
        }
        List<Event> events = new ArrayList<>();
        view.bindings().find(command.host()).ifPresent(binding -> events.add(new BindingRemoved(binding.host())));
        if (!command.cleaned() && !view.sessionsOn(command.host()).isEmpty()) {
            // The owner may be on the way, and arrive without a binding.
            OwnersFiles.noteUse(view, command.host(), HostFiles::perhapsOf, events);
        }
        cleaned.ifPresent(
                host -> events.add(OwnersFiles.changed(host.with(host.files().released(context.position())))));
        return events.isEmpty()
                ? Ruling.refuse(RefusalReason.BINDING_NOT_FOUND, "host", command.host())
                : new Ruling(new Answer.Done(), events);
    }

    /** Bindings that are no longer used; one whose host has a live session is in use. */
    List<Event> expire(int limit) {
        List<Event> events = new ArrayList<>();
        for (HostBinding binding : view.bindings().due(context.now(), limit)) {
            boolean isUsed = view.seats(binding.host()).taken() > 0;
            events.add(isUsed ? new BindingChanged(binding.usedAt(context.now())) : new BindingRemoved(binding.host()));
        }
        return events;
    }

    /**
     * Hosts that were bound by assignments that are over now, without an arrival: they were never used, and their users
     * are free to go elsewhere. Where the user has another session the host stays bound. So does a personal clone,
     * which no other user could get.
     */
    List<Event> release(List<Session> over) {
        if (!view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)) {
            return List.of();
        }
        Set<SessionId> ended = over.stream().map(Session::id).collect(Collectors.toCollection(TreeSet::new));
        return over.stream()
                .filter(session ->
                        view.host(session.host()).filter(Host::isPersonal).isEmpty())
                .flatMap(session -> view.bindings().find(session.host()).stream()
                        .filter(binding -> binding.changed().equals(session.created()))
                        // A session that is pending again after an arrival has a later start of its wait.
                        .filter(binding ->
                                binding.used().equals(session.status().since())))
                .filter(binding ->
                        view.sessionsOn(binding.host()).stream().allMatch(session -> ended.contains(session.id())))
                .<Event>map(binding -> new BindingRemoved(binding.host()))
                .toList();
    }
}
