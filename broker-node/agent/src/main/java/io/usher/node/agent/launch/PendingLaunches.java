package io.usher.node.agent.launch;

import io.usher.proto.v1.Launch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The admitted tickets of one session that its helper has not acknowledged, the oldest first. Not thread-safe. */
final class PendingLaunches {
    /** More than a user can click while a session starts. */
    private static final int MAX_LAUNCHES = 32;
    /** A session that xrdp has begun appears within this time, even if its client has disconnected. */
    private static final Duration LATE_SESSION = Duration.ofSeconds(10);
    /** Of clients that a user starts together, the last may replace the others before their logon is seen. */
    private static final Duration TOGETHER = Duration.ofSeconds(5);

    private final List<Pending> launches = new ArrayList<>();
    private Duration lastPresent;
    private boolean wasPresent;
    private boolean isAbandoned;

    /**
     * An admitted ticket.
     *
     * @param id its fence
     * @param admitted time since boot
     * @param isHeld whether it waits until its client has logged on
     * @param isQuiet whether the helper shows no message if it fails
     */
    record Pending(String id, Launch launch, Duration admitted, boolean isHeld, boolean isQuiet) {
        /** Whether it starts its resource unless that runs already. */
        boolean opens() {
            return launch.getKind() == Launch.Kind.KIND_APPLICATION || launch.getKind() == Launch.Kind.KIND_DESKTOP;
        }

        String request() {
            return HelperProtocol.request(id, launch, isQuiet);
        }
    }

    PendingLaunches(Duration now) {
        lastPresent = now;
    }

    List<Pending> all() {
        return List.copyOf(launches);
    }

    /** Returns those that are not held. */
    List<Pending> due() {
        return launches.stream().filter(launch -> !launch.isHeld()).toList();
    }

    boolean isAnyHeld() {
        return launches.stream().anyMatch(Pending::isHeld);
    }

    /**
     * Stops holding a launch, and those that were admitted just before it or for the same resource. A held resource is
     * reported as starting, so the portal's next ticket for it only raises it.
     */
    void release(String id) {
        List<Pending> head = through(id);
        if (!head.isEmpty()) {
            Pending last = head.get(head.size() - 1);
            Duration earliest = last.admitted().minus(TOGETHER);
            head.replaceAll(launch -> launch.admitted().compareTo(earliest) >= 0
                            || launch.launch()
                                    .getResource()
                                    .equals(last.launch().getResource())
                    ? new Pending(launch.id(), launch.launch(), launch.admitted(), false, launch.isQuiet())
                    : launch);
        }
    }

    /** Removes a launch if it is still held. */
    void discard(String id) {
        launches.removeIf(launch -> launch.isHeld() && launch.id().equals(id));
    }

    void add(Pending next) {
        if (isAbandoned && next.opens()) {
            launches.clear(); // Left by a failed logon. The user now asks for something else.
        }
        launches.removeIf(launch -> launch.id().equals(next.id())); // The client of an .rdp file is back.
        if (launches.size() == MAX_LAUNCHES) {
            launches.remove(0);
        }
        launches.add(next);
        lastPresent = next.admitted();
        wasPresent = false;
        isAbandoned = false;
    }

    /**
     * Records whether the session has an X server, or a client that may still log on. Launches wait as long as it does,
     * so a user may take any time to type the password.
     */
    void track(boolean isPresent, Duration now) {
        wasPresent |= isPresent;
        isAbandoned = wasPresent && !isPresent;
        if (isPresent) {
            lastPresent = now;
        } else if (now.minus(lastPresent).compareTo(LATE_SESSION) > 0) {
            launches.clear();
        }
    }

    /** Removes and returns the launches up to the one with this id; none if there is no such launch. */
    List<Pending> removeThrough(String id) {
        List<Pending> head = through(id);
        List<Pending> removed = List.copyOf(head);
        head.clear();
        return removed;
    }

    private List<Pending> through(String id) {
        return launches.subList(0, launches.stream().map(Pending::id).toList().indexOf(id) + 1);
    }

    boolean isEmpty() {
        return launches.isEmpty();
    }
}
