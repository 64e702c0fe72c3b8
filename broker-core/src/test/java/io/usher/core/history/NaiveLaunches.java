package io.usher.core.history;

import io.usher.core.command.AssignSession;
import io.usher.core.history.NaivePlacement.Found;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostCapabilities;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostState;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.LaunchIntent;
import io.usher.core.model.session.ReturnTarget;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.TicketLaunch;
import io.usher.core.model.session.TrackedLaunches;
import io.usher.core.state.StateImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** What the documents say of session helpers and of hosts with one session per user, from the image alone. */
final class NaiveLaunches {
    private NaiveLaunches() {}

    /** The resources for whose limits a session counts. */
    static SortedSet<ResourceId> counted(Session session) {
        SortedSet<ResourceId> counted = new TreeSet<>();
        if (session.launches().isEmpty()) {
            counted.addAll(session.subject().resource().stream().toList());
            counted.addAll(session.subject().furtherResources());
        } else {
            counted.addAll(session.launches().get().open().running());
            counted.addAll(session.launches().get().open().starting());
            reservations(session).forEach(launch -> counted.add(launch.resource()));
        }
        return counted;
    }

    static List<TicketLaunch> reservations(Session session) {
        return session.launches().stream()
                .flatMap(launches -> launches.tickets().stream())
                .filter(launch -> launch.intent() == LaunchIntent.OPEN)
                .toList();
    }

    static HostCapabilities capabilities(StateImage image, HostId host) {
        return Transition.host(image, host).orElseThrow().registration().capabilities();
    }

    /** The user's sessions that keep their hosts from taking another one. */
    static List<Session> blocking(StateImage image, UserName user) {
        return image.sessions().stream()
                .filter(session -> session.user().equals(user)
                        && capabilities(image, session.host()).oneSessionPerUser())
                .toList();
    }

    static Verdict forUser(StateImage image, UserName user, HostId host, Verdict verdict) {
        boolean isBlocked = blocking(image, user).stream()
                .anyMatch(session -> session.host().equals(host));
        return isBlocked && NaivePlacement.BEST_FIRST.contains(verdict) ? Verdict.HAS_SESSION : verdict;
    }

    /** The same hosts for one user: the available ones in their order, then the others in order of id. */
    static List<Found> forUser(StateImage image, UserName user, List<Found> hosts) {
        List<Found> available = new ArrayList<>();
        List<Found> rejected = new ArrayList<>();
        for (Found found : hosts) {
            Verdict verdict = forUser(image, user, found.host(), found.verdict());
            if (found.mayTakeTheSession() && verdict == found.verdict()) {
                available.add(found);
            } else {
                rejected.add(new Found(found.host(), verdict, 0));
            }
        }
        rejected.sort(Comparator.comparing(Found::host));
        available.addAll(rejected);
        return available;
    }

    static boolean isOf(StateImage image, Resource resource, Session session) {
        boolean isFirst = session.subject().resource().equals(Optional.of(resource.id()));
        return capabilities(image, session.host()).sessionHelper()
                ? counted(session).contains(resource.id())
                        || (isFirst && session.grant().prelaunched())
                : isFirst;
    }

    /** The session that a user gets when there is no new one. */
    static Optional<Session> fallback(StateImage image, AssignSession command, Resource resource) {
        Optional<HostBinding> own = NaiveBindings.own(image, command, resource);
        List<Session> usable = new ArrayList<>();
        for (Session session : blocking(image, command.user())) {
            Host host = Transition.host(image, session.host()).orElseThrow();
            boolean isOthers = own.isPresent()
                    ? !own.get().host().equals(host.id())
                    : NaiveBindings.isTaken(image, host.pool(), host.id());
            boolean isOpen = host.status().state() == HostState.UP
                    && host.settings().logonControl() != LogonControl.DISABLED
                    && !session.isLoggingOff();
            boolean canStart = capabilities(image, host.id()).sessionHelper()
                    && host.settings()
                            .labels()
                            .containsAll(resource.settings().labels().requiredLabels());
            if (resource.settings().pools().contains(host.pool())
                    && !isOthers
                    && isOpen
                    && (canStart || isOf(image, resource, session))) {
                usable.add(session);
            }
        }
        List<Session> certain = usable.stream()
                .filter(session -> session.state() != SessionState.LOST)
                .toList();
        List<Session> best = certain.isEmpty() ? usable : certain;
        return best.stream()
                .filter(session -> counted(session).contains(resource.id()))
                .findFirst()
                .or(() -> best.stream().findFirst());
    }

    /** The session that a request names, if the user may return to it. */
    static Optional<Session> named(StateImage image, AssignSession command, Resource resource) {
        ReturnTarget target = command.returnTo().orElseThrow();
        return image.sessions().stream()
                .filter(session ->
                        session.id().equals(target.session()) && session.user().equals(command.user()))
                .filter(session ->
                        resource.settings().pools().contains(session.seat().pool()))
                .filter(session -> session.status().confirmed().isPresent())
                .filter(session -> target.reconnect() || runs(session, resource.id()))
                .findFirst();
    }

    private static boolean runs(Session session, ResourceId resource) {
        Optional<TrackedLaunches> known =
                session.launches().filter(launches -> launches.reported() || !launches.beganWithoutLaunch());
        return known.isPresent()
                ? known.get().open().contains(resource)
                : session.subject().resource().equals(Optional.of(resource))
                        && counted(session).contains(resource);
    }
}
