package io.usher.node.api;

import io.usher.core.command.Command;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.UpdateHost;
import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.AuditChange;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.security.Origin;
import io.usher.core.state.BrokerView;
import io.usher.core.state.audit.Reversal;
import io.usher.node.api.error.ApiException;
import io.usher.proto.v1.ErrorReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change and the command that undoes it.
 *
 * @param entry the change
 * @param command undoes the change
 * @param isDone whether the change has been undone, so that the command is not needed any more
 */
record Reversals(AuditEntry entry, Command command, boolean isDone) {

    /**
     * Finds a change and the command that undoes it.
     *
     * @param text position of the change, or its revision if that has only one change
     * @throws ApiException when the change is not kept or cannot be undone, or a later change depends on it
     */
    static Reversals of(BrokerView view, String text) {
        List<AuditEntry> found = view.security().audit().stream()
                .filter(entry -> entry.position().toString().equals(text)
                        || Long.toString(entry.position().index()).equals(text))
                .toList();
        if (found.isEmpty()) {
            throw ApiException.of(ErrorReason.ERROR_REASON_CHANGE_NOT_FOUND, new Detail("position", text));
        }
        AuditEntry entry = found.get(0);
        if (found.size() > 1) {
            throw refused(
                    entry,
                    "this position has several changes, from " + entry.position() + " to "
                            + found.get(found.size() - 1).position() + "; specify one of them");
        }
        Command command = Reversal.of(entry)
                .map(Reversal::command)
                .orElseThrow(() -> refused(
                        entry, "it is not reversible, it changed nothing, or the previous state was not recorded"));
        Optional<LogPosition> later = since(view, entry).filter(changed -> !changed.equals(entry.position()));
        if (later.isPresent()) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_ETAG_MISMATCH,
                    new Detail("expected", entry.position().toString()),
                    new Detail("found", later.get().toString()));
        }
        return command instanceof UpdateHost update
                ? ofHost(view, entry, update)
                : new Reversals(entry, command, /* isDone= */ false);
    }

    /**
     * The settings of the host have not changed since, so the command expects its current etag, and fails if they
     * change before it is applied. The etag also changes by itself, and a repeated request that expects another one
     * would count as a different request; {@code isDone} avoids that.
     */
    private static Reversals ofHost(BrokerView view, AuditEntry entry, UpdateHost update) {
        Optional<LogPosition> present = view.host(update.id()).map(Host::changed);
        boolean isDone = view.security().audit().stream().anyMatch(other -> isReversal(other, entry));
        return new Reversals(entry, new UpdateHost(update.id(), present, update.settings()), isDone);
    }

    /** The object that the command restores. */
    String object() {
        return entry.changes().isEmpty() ? "" : entry.changes().get(0).object();
    }

    /**
     * Returns when the object that is to be removed or decided again was last changed. For an update the core itself
     * compares the contents.
     */
    private static Optional<LogPosition> since(BrokerView view, AuditEntry entry) {
        String object = entry.changes().isEmpty() ? "" : entry.changes().get(0).object();
        String id = object.substring(object.indexOf('/') + 1);
        return switch (entry.command()) {
            case "CreatePool" -> view.pool(new PoolId(id)).map(Pool::changed);
            case "CreateResource" -> view.resource(new ResourceId(id)).map(Resource::changed);
            case "CreateFolder" -> view.folder(new FolderId(id)).map(Folder::changed);
            case "CreateSchedule" -> view.schedule(new ScheduleId(id)).map(Schedule::created);
            case "CreateBinding" -> view.bindings().find(new HostId(id)).map(HostBinding::changed);
            case "GrantRole", "RevokeRole" -> decided(view, entry);
            case "UpdateHost", "ControlHostLogons" ->
                view.host(new HostId(id)).flatMap(host -> configured(view, entry, host));
            default -> Optional.empty();
        };
    }

    /** Returns when the settings of a host were last changed. */
    private static Optional<LogPosition> configured(BrokerView view, AuditEntry entry, Host host) {
        RecordedSettings known = new RecordedSettings(view, host);
        Optional<LogPosition> latest = known.latestOf(others(view, entry).toList());
        if (latest.equals(Optional.of(entry.position())) && known.wouldDrainAgain(entry)) {
            throw refused(entry, "the host was drained until its next restart, and has restarted since");
        }
        return latest;
    }

    /** Returns when a role was last granted or revoked. */
    private static Optional<LogPosition> decided(BrokerView view, AuditEntry entry) {
        AuditChange role = entry.changes().get(0);
        return others(view, entry)
                .filter(other -> other.changes().stream().anyMatch(change -> isSameRole(change, role)))
                .map(AuditEntry::position)
                .reduce((earlier, later) -> later);
    }

    /** Ignores the change that undid this one, so that a repeated request gets its first answer. */
    private static Stream<AuditEntry> others(BrokerView view, AuditEntry entry) {
        return view.security().audit().stream().filter(other -> !isReversal(other, entry));
    }

    private static boolean isReversal(AuditEntry other, AuditEntry entry) {
        return other.origin().flatMap(Origin::reverts).equals(Optional.of(entry.position()));
    }

    private static boolean isSameRole(AuditChange one, AuditChange other) {
        return one.object().equals(other.object()) && roleOf(one).equals(roleOf(other));
    }

    private static String roleOf(AuditChange change) {
        return change.before().isEmpty() ? change.after() : change.before();
    }

    private static ApiException refused(AuditEntry entry, String why) {
        return ApiException.of(
                ErrorReason.ERROR_REASON_NOT_REVERTIBLE,
                new Detail("position", Long.toString(entry.position().index())),
                new Detail("command", entry.command()),
                new Detail("why", why));
    }
}
