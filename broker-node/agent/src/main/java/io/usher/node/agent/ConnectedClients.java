package io.usher.node.agent;

import io.usher.core.model.session.SessionId;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The clients that the listener relays, by session, and which of them make way for another. Used by the loop alone. */
final class ConnectedClients {
    private final Map<SessionId, Integer> counts = new TreeMap<>();
    /** Completes when the clients of a session have to be closed. */
    private final Map<SessionId, CompletableFuture<Void>> ends = new TreeMap<>();

    private final Set<SessionId> superseded = new TreeSet<>();
    private final Set<SessionId> takenOver = new TreeSet<>();

    /** Returns what completes when the client has to be closed. */
    CompletionStage<Void> add(SessionId session) {
        if (superseded.remove(session)) {
            close(session);
            takenOver.add(session);
        }
        counts.merge(session, 1, Integer::sum);
        return ends.computeIfAbsent(session, first -> new CompletableFuture<>());
    }

    void remove(SessionId session) {
        if (count(session) > 1) {
            counts.merge(session, -1, Integer::sum);
        } else {
            counts.remove(session);
            ends.remove(session);
            superseded.remove(session);
            takenOver.remove(session);
        }
    }

    int count(SessionId session) {
        return counts.getOrDefault(session, 0);
    }

    boolean contains(SessionId session) {
        return counts.containsKey(session);
    }

    void close(SessionId session) {
        CompletableFuture<Void> end = ends.remove(session);
        if (end != null) {
            end.complete(null);
        }
    }

    /** Has the session's next client close the present ones. */
    void supersede(SessionId session) {
        superseded.add(session);
    }

    /** Returns the sessions that have had a client without a break since one closed the others. */
    Set<SessionId> takenOver() {
        return Collections.unmodifiableSet(takenOver);
    }
}
