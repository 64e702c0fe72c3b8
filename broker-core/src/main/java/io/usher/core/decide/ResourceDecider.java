package io.usher.core.decide;

import io.usher.core.command.Answer.Done;
import io.usher.core.command.Answer.ResourceAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateResource;
import io.usher.core.command.DeleteResource;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.UpdateResource;
import io.usher.core.decide.assignment.QueueExit;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Refusals;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.QueueLeft;
import io.usher.core.event.Event.ResourceChanged;
import io.usher.core.event.Event.ResourceDeleted;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rules of published resources. */
final class ResourceDecider {

    static final CommandTable<ResourceDecider> COMMANDS = CommandTable.of(ResourceDecider::new)
            .on(CreateResource.class, ResourceDecider::create)
            .on(DeleteResource.class, ResourceDecider::delete)
            .on(UpdateResource.class, ResourceDecider::update);

    private final BrokerView view;
    private final CommandContext context;

    ResourceDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling create(CreateResource command) {
        if (view.resource(command.id()).isPresent()) {
            return Ruling.refuse(RefusalReason.RESOURCE_EXISTS, "resource", command.id());
        }
        if (view.resources().size() >= Limits.RESOURCES) {
            return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "resources", "bound", Limits.RESOURCES);
        }
        return changed(command.id(), command.kind(), command.settings());
    }

    private Ruling update(UpdateResource command) {
        Optional<Resource> resource = view.resource(command.id());
        if (resource.isEmpty()) {
            return new Ruling(Refusals.resourceNotFound(command.id()), List.of());
        }
        return Etag.refuseUnless(command.expected(), resource.get().changed())
                .orElseGet(() -> changed(command.id(), resource.get().kind(), command.settings()));
    }

    private Ruling delete(DeleteResource command) {
        if (view.resource(command.id()).isEmpty()) {
            return new Ruling(Refusals.resourceNotFound(command.id()), List.of());
        }
        List<QueueLeft> waiting = new ArrayList<>();
        for (QueueEntry entry : view.queueEntriesFor(command.id())) {
            waiting.add(new QueueLeft(entry, context.now(), Refusals.resourceNotFound(command.id())));
        }
        List<Event> events = new ArrayList<>(QueueExit.of(view, waiting));
        events.add(new ResourceDeleted(command.id()));
        return new Ruling(new Done(), events);
    }

    private Ruling changed(ResourceId id, ResourceKind kind, ResourceSettings settings) {
        if (kind == ResourceKind.APPLICATION && settings.commandLine().isEmpty()) {
            return Ruling.refuse(RefusalReason.COMMAND_LINE_MISSING, "resource", id);
        }
        Optional<PoolId> missing = settings.pools().stream()
                .filter(pool -> view.pool(pool).isEmpty())
                .findFirst();
        if (missing.isPresent()) {
            return PoolDecider.notFound(missing.get());
        }
        Optional<Host> unfit = settings.pools().stream()
                .filter(pool -> kind == ResourceKind.APPLICATION)
                .flatMap(pool -> view.hostsOf(pool).stream())
                .filter(Host::hasDesktopsOnly)
                .findFirst();
        if (unfit.isPresent()) {
            return desktopsOnly(unfit.get().id(), unfit.get().pool(), id);
        }
        Optional<FolderId> unknown =
                settings.folder().filter(folder -> view.folder(folder).isEmpty());
        if (unknown.isPresent()) {
            return FolderDecider.notFound(unknown.get());
        }
        Resource resource = new Resource(id, kind, settings, context.position());
        return Ruling.answer(new ResourceAnswer(resource), new ResourceChanged(resource));
    }

    static Ruling desktopsOnly(HostId host, PoolId pool, ResourceId application) {
        return Ruling.refuse(RefusalReason.DESKTOPS_ONLY, "host", host, "pool", pool, "resource", application);
    }
}
