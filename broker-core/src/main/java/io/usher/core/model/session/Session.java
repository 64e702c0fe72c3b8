package io.usher.core.model.session;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One user's running desktop or application container on one host. A site may have millions of sessions, and users wait
 * while the garbage collector of a broker moves them: so most of the {@linkplain SessionParts parts} are packed, and
 * created anew for each reader.
 *
 * @param created position of the command that created it; names it
 * @param changed position of the latest change
 * @param launches empty for most sessions of hosts without the session helper
 */
public record Session(
        LogPosition created,
        PackedAssignment assignment,
        SessionStatus status,
        LogPosition changed,
        @AddedLater(level = 4) Optional<TrackedLaunches> launches) {

    public Session(SessionParts parts) {
        this(
                parts.id().created(),
                new PackedAssignment(parts.subject(), parts.seat(), parts.grant()),
                parts.status(),
                parts.changed(),
                parts.launches());
    }

    public SessionParts parts() {
        return new SessionParts(id(), subject(), seat(), grant(), status, changed, launches);
    }

    public SessionId id() {
        return new SessionId(created);
    }

    public SessionSubject subject() {
        return assignment.subject();
    }

    public Seat seat() {
        return assignment.seat();
    }

    public Grant grant() {
        return assignment.grant();
    }

    public UserName user() {
        return assignment.user();
    }

    /** The client of the latest request. */
    public ClientInfo client() {
        return assignment.client();
    }

    public HostId host() {
        return assignment.host();
    }

    public SessionState state() {
        return status.state();
    }

    /** The resource that was requested first; see {@link SessionSubject#resource()}. */
    public Optional<ResourceId> resource() {
        return assignment.resource();
    }

    /** See {@link SessionSubject#furtherResources()}. */
    public List<ResourceId> furtherResources() {
        return assignment.furtherResources();
    }

    /** All resources for whose limits it counts, each once. */
    public List<ResourceId> resources() {
        List<ResourceId> further = furtherResources();
        Optional<ResourceId> first =
                launches.isEmpty() ? resource() : resource().filter(launches.get()::holds);
        return further.isEmpty()
                ? first.map(List::of).orElse(List.of())
                : Stream.concat(first.stream(), further.stream()).distinct().toList();
    }

    /** Whether the user has opened the resource in it, and it has not been released since. */
    public boolean hasOpened(ResourceId resource) {
        return launches.isPresent()
                ? launches.get().holds(resource)
                : assignment.isFor(resource) || furtherResources().contains(resource);
    }

    /** The resources that run in it. Without the session helper a host starts only the first one. */
    public List<ResourceId> runningResources() {
        if (state() == SessionState.ENDED || status.confirmed().isEmpty()) {
            return List.of();
        }
        return helperResources()
                .map(OpenResources::running)
                .orElseGet(() -> resource().filter(this::hasOpened).stream().toList());
    }

    /** Whether the resource runs in it, or is starting there. */
    public boolean runsOrStarts(ResourceId resource) {
        return runningResources().contains(resource)
                || helperResources().filter(open -> open.contains(resource)).isPresent();
    }

    private Optional<OpenResources> helperResources() {
        return launches.filter(known -> !known.isWithoutHelper()).map(TrackedLaunches::open);
    }

    /** The latest launch that failed in it. */
    public Optional<LaunchFailure> launchFailure() {
        return launches.flatMap(TrackedLaunches::failure);
    }

    /** Whether the name of its user is exactly this. */
    public boolean isOf(String user) {
        return assignment.isOf(user);
    }

    /** See {@link Grant#leaseEnds()}. */
    public LogTime leaseEnds() {
        return new LogTime(assignment.leaseEnds());
    }

    /** See {@link Grant#prelaunched()}. */
    public boolean isPrelaunched() {
        return assignment.prelaunched();
    }

    /** Whether it was requested and its user has yet to arrive; false for a prelaunched one. */
    public boolean isAwaited() {
        return !assignment.redeemed() && !assignment.prelaunched();
    }

    public Session with(SessionStatus newStatus, LogPosition position) {
        return new Session(created, assignment, newStatus, position, launches);
    }

    /** The session has ended for the site, and its host has yet to receive the order. */
    public Session endedUnconfirmed(EndReason reason, LogTime now, LogPosition position) {
        return with(status.ended(reason, now).withAction(new SessionAction(ActionKind.LOG_OFF, position)), position);
    }

    /** The session with other launches, and without the further resources that they no longer hold. */
    public Session with(TrackedLaunches newLaunches, LogPosition position) {
        List<ResourceId> further =
                furtherResources().stream().filter(newLaunches::holds).toList();
        Session pruned = further.equals(furtherResources())
                ? this
                : with(new SessionSubject(user(), resource(), client(), further), position);
        // Drops the launches to save memory if they add nothing to the session's own fields.
        boolean isRedundant = newLaunches.isWithoutHelper()
                && newLaunches.tickets().isEmpty()
                && newLaunches.admitted().isEmpty()
                && newLaunches.failure().isEmpty()
                && resource().map(newLaunches::holds).orElse(true);
        return new Session(
                created,
                pruned.assignment,
                status,
                position,
                isRedundant ? Optional.empty() : Optional.of(newLaunches));
    }

    public Session with(Grant newGrant, LogPosition position) {
        return new Session(created, new PackedAssignment(subject(), seat(), newGrant), status, position, launches);
    }

    public Session with(SessionSubject newSubject, LogPosition position) {
        return new Session(created, new PackedAssignment(newSubject, seat(), grant()), status, position, launches);
    }

    /**
     * The same session. Parts of it that equal those of its host or of another session become the same objects, so that
     * they are in memory once.
     *
     * @param other mostly the one before it
     */
    public Session sharing(Host host, Optional<Session> other) {
        return new Session(
                created,
                assignment.sharing(host, created),
                other.map(Session::status).filter(status::equals).orElse(status),
                changed.equals(created) ? created : changed,
                launches);
    }

    /** Whether the host was ordered to end it. */
    public boolean isLoggingOff() {
        return status.action().isPresent() && status.action().get().kind().endsSession();
    }
}
