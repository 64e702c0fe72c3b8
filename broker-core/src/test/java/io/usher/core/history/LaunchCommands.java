package io.usher.core.history;

import io.usher.core.command.AssignSession;
import io.usher.core.command.Command;
import io.usher.core.model.host.HostCapabilities;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.FailedLaunch;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.OpenResources;
import io.usher.core.model.session.ReturnTarget;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** What session helpers report, true or invented, and requests of users who have a session. */
final class LaunchCommands {
    private final Chance chance;

    LaunchCommands(Chance chance) {
        this.chance = chance;
    }

    /** Mostly those that the host had before. */
    HostCapabilities capabilities(BrokerView view, HostId id) {

        return view.host(id)
                .filter(host -> chance.percent(70))
                .map(host -> host.registration().capabilities())
                .orElseGet(() -> new HostCapabilities(
                        chance.percent(80),
                        chance.percent(70),
                        Optional.of("no wmctrl").filter(text -> chance.percent(10))));
    }

    InventoryEntry withReport(Session session, InventoryEntry entry) {
        if (chance.percent(25)) {
            return entry;
        }
        OpenResources open = new OpenResources(some(session, 55), some(session, 20));
        return entry.with(
                Optional.of(open).filter(report -> chance.percent(95)),
                chance.percent(25) ? Optional.of(failure(session)) : Optional.empty());
    }

    /** Another resource, or a return to the session. */
    Command askAgain(BrokerView view) {
        List<Session> sessions = List.copyOf(view.sessions());
        if (sessions.isEmpty()) {
            return new FilterCommands(chance).assignSession();
        }
        Session session = chance.oneOf(sessions);
        UserName user = chance.percent(95) ? session.user() : chance.oneOf(Names.USERS);
        boolean returns = chance.percent(40);
        ResourceId resource = session.resource()
                .filter(first -> chance.percent(returns ? 75 : 25))
                .orElseGet(() -> chance.oneOf(Names.RESOURCES));
        return new AssignSession(
                user,
                resource,
                session.client(),
                List.of(),
                !returns && chance.percent(40) ? Optional.of(Duration.ofSeconds(40)) : Optional.empty(),
                false,
                false,
                returns ? Optional.of(new ReturnTarget(session.id(), chance.percent(50))) : Optional.empty(),
                List.of());
    }

    private List<ResourceId> some(Session session, int percent) {
        return Names.RESOURCES.stream()
                .filter(id -> chance.percent(session.hasOpened(id) ? percent : 15))
                .toList();
    }

    private FailedLaunch failure(Session session) {
        ResourceId resource =
                session.resource().filter(first -> chance.percent(60)).orElseGet(() -> chance.oneOf(Names.RESOURCES));
        Fence fence = chance.percent(60) ? session.grant().fence() : new Fence(session.created());
        return new FailedLaunch(
                fence,
                resource,
                chance.percent(50) ? OptionalInt.of(chance.between(0, 127)) : OptionalInt.empty(),
                "not found");
    }
}
