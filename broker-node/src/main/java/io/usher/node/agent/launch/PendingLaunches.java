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

    private final List<Pending> launches = new ArrayList<>();
    private Duration lastPresent;
    private boolean wasPresent;
    private boolean isAbandoned;

    /**
     * An admitted ticket.
     *
     * @param id its fence
     * @param admitted time since boot
     */
    record Pending(String id, Launch launch, Duration admitted) {
        /** Whether it starts its resource unless that runs already. */
        boolean opens() {
            return launch.getKind() == Launch.Kind.KIND_APPLICATION || launch.getKind() == Launch.Kind.KIND_DESKTOP;
        }

        String request() {
            return HelperProtocol.request(id, launch);
        }
    }

    PendingLaunches(Duration now) {
        lastPresent = now;
    }

    List<Pending> all() {
        return List.copyOf(launches);
    }

    void add(Pending next) {
        if (isAbandoned && next.opens()) {
            launches.clear(); // Left by a failed logon. The user now asks for something else.
        }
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
        List<Pending> head =
                launches.subList(0, launches.stream().map(Pending::id).toList().indexOf(id) + 1);
        List<Pending> removed = List.copyOf(head);
        head.clear();
        return removed;
    }

    boolean isEmpty() {
        return launches.isEmpty();
    }
}
