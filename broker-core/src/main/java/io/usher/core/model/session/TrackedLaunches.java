package io.usher.core.model.session;

import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import io.usher.core.model.resource.ResourceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is open in a session, and what its tickets will open. A resource counts for its limit while it is open or
 * reserved by a ticket. Sessions of hosts without the session helper have this only while a ticket to return is unused.
 *
 * @param tickets launches of the unused tickets of the session's grant, the oldest first
 * @param admitted the latest launches that the helper was told to start and that have not failed, the oldest first; at
 *     most {@value #MAX_ADMITTED}
 * @param open the assigned resources in the latest report, and those that were admitted since
 * @param reported whether the session helper has reported
 * @param beganWithoutLaunch whether the host started the session without being told its resource
 * @param failure the latest launch that failed
 */
public record TrackedLaunches(
        List<TicketLaunch> tickets,
        List<TicketLaunch> admitted,
        OpenResources open,
        boolean reported,
        boolean beganWithoutLaunch,
        Optional<LaunchFailure> failure) {

    /** Maximum number of admitted launches that may still fail; more than a user starts at once. */
    public static final int MAX_ADMITTED = 16;

    /** For a new session on a host with the session helper. */
    public static final TrackedLaunches NONE =
            new TrackedLaunches(List.of(), List.of(), OpenResources.NONE, false, false, Optional.empty());

    public TrackedLaunches {
        tickets = List.copyOf(tickets);
        admitted = List.copyOf(admitted);
        Range.require("number of unused launches", tickets.size(), 0, Grant.MAX_EARLIER + 1);
        Range.require("number of admitted launches", admitted.size(), 0, MAX_ADMITTED);
    }

    /** The launches of a session. If it has none yet, all its resources count as open until its helper reports. */
    public static TrackedLaunches of(Session session) {
        return session.launches().orElseGet(() -> {
            OpenResources open = new OpenResources(List.of(), session.resources());
            return new TrackedLaunches(List.of(), List.of(), open, false, true, Optional.empty());
        });
    }

    /** Whether the resource counts for its limit. */
    public boolean holds(ResourceId resource) {
        return open.contains(resource)
                || tickets.stream()
                        .anyMatch(launch -> launch.opens() && launch.resource().equals(resource));
    }

    /** The launch of an unused ticket. */
    public Optional<TicketLaunch> ticket(Fence fence) {
        return tickets.stream().filter(launch -> launch.fence().equals(fence)).findFirst();
    }

    /** When the next reservation ends. */
    public Optional<LogTime> nextRelease() {
        return tickets.stream()
                .filter(TicketLaunch::opens)
                .map(TicketLaunch::reservedUntil)
                .min(LogTime::compareTo);
    }

    /** Whether there is no sign that the session runs the helper. */
    public boolean isWithoutHelper() {
        return beganWithoutLaunch && !reported;
    }

    /** Adds the launch of a new grant, and drops those of tickets that the grant makes void. */
    public TrackedLaunches issued(TicketLaunch launch, Grant grant) {
        Stream<TicketLaunch> valid = tickets.stream()
                .filter(earlier -> grant.earlier(earlier.fence()).isPresent());
        return withTickets(Stream.concat(valid, Stream.of(launch)).toList());
    }

    /** Ends the reservations that are due. */
    public TrackedLaunches released(LogTime now) {
        return withTickets(tickets.stream().map(launch -> launch.at(now)).toList());
    }

    /**
     * Records the arrival with a ticket.
     *
     * @param isDesktop whether its resource is a desktop, which runs without waiting for a window
     */
    public TrackedLaunches redeemed(TicketLaunch launch, boolean isDesktop) {
        List<TicketLaunch> unused =
                tickets.stream().filter(other -> !other.equals(launch)).toList();
        if (!launch.opens()) {
            return withTickets(unused);
        }
        List<TicketLaunch> all = new ArrayList<>(admitted);
        if (launch.viaHelper()) {
            all.add(launch);
        }
        List<TicketLaunch> latest = all.subList(Math.max(0, all.size() - MAX_ADMITTED), all.size());
        return new TrackedLaunches(
                unused, latest, open.plus(launch.resource(), isDesktop), reported, beganWithoutLaunch, failure);
    }

    /** Records a report of the helper, which must be limited to assigned resources. */
    public TrackedLaunches confirmed(OpenResources assigned) {
        return new TrackedLaunches(tickets, admitted, assigned, true, beganWithoutLaunch, failure);
    }

    /** Records a failure. Each admitted launch can fail once; any other report changes nothing. */
    public TrackedLaunches failed(FailedLaunch report, LogTime now) {
        List<TicketLaunch> others = admitted.stream()
                .filter(launch -> !launch.fence().equals(report.fence())
                        || !launch.resource().equals(report.resource()))
                .toList();
        return others.size() == admitted.size()
                ? this
                : new TrackedLaunches(
                        tickets,
                        others,
                        open,
                        reported,
                        beganWithoutLaunch,
                        Optional.of(new LaunchFailure(report, now)));
    }

    /**
     * The session has ended on its host, and an unused ticket may start it again.
     *
     * @param latest identity of the latest ticket
     */
    public TrackedLaunches restarted(Fence latest) {
        boolean viaHelper = ticket(latest).filter(TicketLaunch::viaHelper).isPresent();
        return new TrackedLaunches(
                tickets, admitted, viaHelper ? OpenResources.NONE : open, false, !viaHelper, failure);
    }

    private TrackedLaunches withTickets(List<TicketLaunch> unused) {
        return new TrackedLaunches(unused, admitted, open, reported, beganWithoutLaunch, failure);
    }
}
