package io.usher.node.api.audit;

import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.command.DeleteBinding;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.LogPosition;
import io.usher.core.model.RequestId;
import io.usher.core.model.audit.AuditChange;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.audit.Former;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.security.Origin;
import io.usher.core.state.BrokerView;
import io.usher.core.state.audit.Reversal;
import io.usher.node.api.call.Update;
import io.usher.node.api.error.ApiException;
import io.usher.proto.v1.ErrorReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Undoes one change of the audit log, as long as the fields that it has changed are as it left them.
 *
 * @param entry the change
 */
record Reversals(BrokerView view, AuditEntry entry) {

    /**
     * What undoes a change.
     *
     * @param object what the command restores
     * @param command empty for a repeated request that has undone the change already
     */
    record Undo(LogPosition change, String object, Optional<Command> command) {}

    /**
     * Finds a change and the command that undoes it.
     *
     * @param text position of the change, or its revision if that has only one change
     * @throws ApiException when the change is not kept or cannot be undone, or a later change depends on it
     */
    static Undo of(BrokerView view, String text, RequestId request) {
        List<AuditEntry> found = view.security().audit().stream()
                .filter(entry -> entry.position().toString().equals(text)
                        || Long.toString(entry.position().index()).equals(text))
                .toList();
        if (found.isEmpty()) {
            throw ApiException.of(ErrorReason.ERROR_REASON_CHANGE_NOT_FOUND, new Detail("position", text));
        }
        Reversals first = new Reversals(view, found.get(0));
        if (found.size() > 1) {
            throw first.refused(
                    "this position has several changes, from " + found.get(0).position() + " to "
                            + found.get(found.size() - 1).position() + "; specify one of them");
        }
        Optional<Command> command = first.command(
                view.answer(request).filter(Answer.class::isInstance).isPresent());
        return new Undo(found.get(0).position(), first.object(), command);
    }

    /** A repeated request finds another etag, so the log would take its command for a different request. */
    private Optional<Command> command(boolean isAnswered) {
        Command plain = Reversal.of(entry)
                .map(Reversal::command)
                .orElseThrow(() ->
                        refused("it is not reversible, it changed nothing, or the previous state was not recorded"));
        if (isAnswered
                && later().anyMatch(other ->
                        other.origin().flatMap(Origin::reverts).equals(Optional.of(entry.position())))) {
            return Optional.empty();
        }
        if (plain instanceof DeleteBinding delete) {
            view.bindings().find(delete.host()).ifPresent(this::requireSameOwner);
        }
        Optional<Update.Versioned<Former>> present = present();
        if (present.isEmpty() || entry.command().startsWith("Delete") || plain instanceof DeleteBinding) {
            return Optional.of(plain);
        }
        Former now = present.get().object();
        if (entry.former().isEmpty()) {
            if (!settingsOf(asLeft(now)).equals(settingsOf(now))) {
                throw refused("the object has been changed since");
            }
            return Optional.of(plain);
        }
        Former restored = restored(now);
        if (restored.equals(now) && !isAnswered) {
            throw refused("its fields have their former values already");
        }
        return restored.equals(now)
                ? Optional.empty()
                : Optional.of(Reversal.restoring(entry, restored, present.get().etag()));
    }

    private Former restored(Former now) {
        FieldRestore restore = new FieldRestore(fieldsOf(entry));
        try {
            Former restored = restore.restore(entry.former().orElseThrow(), asLeft(now), now);
            if (!restore.conflicts().isEmpty()) {
                throw changedSince(restore.conflicts());
            }
            return restored;
        } catch (IllegalArgumentException e) {
            throw refused("with the later changes, " + e.getMessage());
        }
    }

    /** Returns the object as the change left it, which the next change has kept as its former one. */
    private Former asLeft(Former now) {
        Former left = now;
        for (AuditEntry next :
                later().filter(other -> !fieldsOf(other).isEmpty()).toList()) {
            if (next.former().filter(now.getClass()::isInstance).isPresent()) {
                left = next.former().get();
                break;
            }
            // The object was too large to be kept.
            List<String> unknown =
                    fieldsOf(next).stream().filter(fieldsOf(entry)::contains).toList();
            if (next.command().startsWith("Update") && !unknown.isEmpty()) {
                throw changedSince(unknown);
            }
        }
        // Restarts, schedules and changes of whole pools open and close hosts without keeping their settings.
        Optional<LogonControl> control = entry.changes().stream()
                .filter(change -> change.field().equals("logonControl"))
                .map(change -> LogonControl.valueOf(change.after()))
                .findFirst();
        return left instanceof HostSettings host && control.isPresent() ? host.withLogonControl(control.get()) : left;
    }

    /** A host that was bound at its first use has no entry. */
    private void requireSameOwner(HostBinding binding) {
        if (view.security().audit().stream()
                .noneMatch(other -> other.position().equals(binding.changed())
                        && other.changes().equals(entry.changes()))) {
            throw changedSince(List.of("owner"));
        }
    }

    private Optional<Update.Versioned<Former>> present() {
        String[] name = object().split("/", 2);
        return switch (name[0]) {
            case "pools" -> view.pool(new PoolId(name[1])).map(pool -> new Update.Versioned<>(pool, pool.changed()));
            case "resources" ->
                view.resource(new ResourceId(name[1])).map(one -> new Update.Versioned<>(one, one.changed()));
            case "folders" -> view.folder(new FolderId(name[1])).map(one -> new Update.Versioned<>(one, one.changed()));
            case "schedules" ->
                view.schedule(new ScheduleId(name[1])).map(one -> new Update.Versioned<>(one, one.created()));
            case "hosts" ->
                view.host(new HostId(name[1])).map(host -> new Update.Versioned<>(host.settings(), host.changed()));
            case "sites" -> view.site().map(site -> new Update.Versioned<>(site, site.changed()));
            default -> Optional.empty();
        };
    }

    /** The command that would set all of the object's settings compares them, and nothing else. */
    private Command settingsOf(Former object) {
        return Reversal.restoring(entry, object, LogPosition.NONE);
    }

    /** The fields of this change's object that an entry has changed. A schedule's progress is no setting. */
    private List<String> fieldsOf(AuditEntry other) {
        return other.changes().stream()
                .filter(change ->
                        change.object().equals(object()) && !change.field().startsWith("progress."))
                .map(AuditChange::field)
                .toList();
    }

    private Stream<AuditEntry> later() {
        return view.security().audit().stream()
                .dropWhile(other -> !other.position().equals(entry.position()))
                .skip(1);
    }

    private String object() {
        return entry.changes().get(0).object();
    }

    private ApiException changedSince(List<String> fields) {
        return refused("a later change has set "
                + fields.stream()
                        .map(field -> "'" + AuditedField.of(object(), field).label() + "'")
                        .collect(Collectors.joining(", ")));
    }

    private ApiException refused(String why) {
        return ApiException.of(
                ErrorReason.ERROR_REASON_NOT_REVERTIBLE,
                new Detail("position", Long.toString(entry.position().index())),
                new Detail("command", entry.command()),
                new Detail("why", why));
    }
}
