package io.usher.core.decide;

import io.usher.core.command.CommandContext;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.session.OpenResources;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.TrackedLaunches;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies the report of a session helper to its session. The helper is a process of the user, so a report can only
 * confirm or release resources that were assigned to the session.
 */
final class HelperReports {

    private final BrokerView view;
    private final CommandContext context;
    private final Host host;

    HelperReports(BrokerView view, CommandContext context, Host host) {
        this.view = view;
        this.context = context;
        this.host = host;
    }

    static boolean isDesktop(BrokerView view, ResourceId id) {
        return view.resource(id)
                .filter(resource -> resource.kind() == ResourceKind.DESKTOP)
                .isPresent();
    }

    /** Returns the session after the report; the same one if the report has no news. */
    Session apply(Session session, InventoryEntry entry) {
        if (!entry.hasHelperReport()) {
            return session;
        }
        TrackedLaunches before = TrackedLaunches.of(session);
        // A helper keeps running in its session after it was removed from the host.
        if (!host.hasSessionHelper() && before.isWithoutHelper()) {
            return session;
        }
        TrackedLaunches open = entry.openResources()
                .map(report -> before.confirmed(assigned(session, report)))
                .orElse(before);
        TrackedLaunches after = entry.failedLaunch()
                .map(report -> open.failed(report, context.now()))
                .orElse(open);
        return after.equals(before) ? session : session.with(after, context.position());
    }

    private OpenResources assigned(Session session, OpenResources report) {
        List<ResourceId> running = new ArrayList<>();
        List<ResourceId> starting = new ArrayList<>();
        for (ResourceId id : session.resources()) {
            boolean isRunningDesktop = isDesktop(view, id) && (report.contains(id) || isUnnamed(session, id));
            if (isRunningDesktop || report.running().contains(id)) {
                running.add(id);
            } else if (report.starting().contains(id)) {
                starting.add(id);
            }
        }
        return new OpenResources(running, starting);
    }

    /** A helper that started the desktop without a launch does not know which resource it is. */
    private static boolean isUnnamed(Session session, ResourceId desktop) {
        return TrackedLaunches.of(session).beganWithoutLaunch()
                && session.resource().equals(Optional.of(desktop));
    }
}
