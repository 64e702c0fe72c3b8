package io.usher.node.api;

import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.AuditChange;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the last changes of a host's settings in the audit log. The etag of a host does not show when its settings
 * changed: it also changes when the host registers again or is lost.
 */
record RecordedSettings(BrokerView view, Host host) {

    private static final String HOSTS = "hosts/";

    /** Fields of hosts in the audit log that are no settings. */
    private static final Set<String> NO_SETTINGS = Set.of("action", "owner");

    /** Returns the latest of some entries that changed the settings, in order of position. */
    Optional<LogPosition> latestOf(List<AuditEntry> entries) {
        return entries.stream()
                .filter(this::isChangedBy)
                .map(AuditEntry::position)
                .reduce((earlier, later) -> later);
    }

    private boolean isChangedBy(AuditEntry entry) {
        List<AuditChange> changes = entry.changes();
        boolean isNamed = changes.stream()
                .anyMatch(change -> isSetting(change) && change.object().equals(HOSTS + host.id()));
        // A truncated list of the hosts of a pool may not contain this one.
        return isNamed
                || (entry.hasMore() && poolOf(changes.get(changes.size() - 1)).equals(Optional.of(host.pool())));
    }

    private static boolean isSetting(AuditChange change) {
        return change.object().startsWith(HOSTS) && !NO_SETTINGS.contains(change.field());
    }

    private Optional<PoolId> poolOf(AuditChange change) {
        return Optional.of(change)
                .filter(RecordedSettings::isSetting)
                .flatMap(setting -> view.host(new HostId(setting.object().substring(HOSTS.length()))))
                .map(Host::pool);
    }

    /** Whether undoing another change would also restart a drain that the host's restart has ended. */
    boolean wouldDrainAgain(AuditEntry entry) {
        boolean isDrained = entry.former()
                .filter(former -> former instanceof HostSettings settings
                        && settings.logonControl() == LogonControl.DRAIN_UNTIL_RESTART)
                .isPresent();
        return isDrained
                && host.settings().logonControl() != LogonControl.DRAIN_UNTIL_RESTART
                && entry.changes().stream().noneMatch(change -> change.field().equals("logonControl"));
    }
}
