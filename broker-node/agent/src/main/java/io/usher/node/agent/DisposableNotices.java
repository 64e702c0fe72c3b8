package io.usher.node.agent;

import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.UserMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the user of an RDP client, in each new desktop, that the pool deletes her files. A tab says so by itself, in
 * the user's language. Used by the loop alone.
 */
final class DisposableNotices {
    private static final Logger LOG = LoggerFactory.getLogger(DisposableNotices.class);
    private static final UserMessage NOTICE = new UserMessage(
            "Files are not kept", "Files that you save on this computer are deleted after you log off.");

    /** For the desktop to draw itself, which would cover the message. */
    private static final Duration DELAY = Duration.ofSeconds(5);

    /** Longer than any logon. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final SessionSource source;
    private final Presence presence;
    private final Executor worker;

    /** When each sessions/{session} that has no desktop yet was admitted. */
    private final Map<String, Duration> arriving = new HashMap<>();

    /** When the message is due, by the key of the desktop. */
    private final Map<String, Duration> due = new HashMap<>();

    /** @param worker may block */
    DisposableNotices(SessionSource source, Presence presence, Executor worker) {
        this.source = source;
        this.presence = presence;
        this.worker = worker;
    }

    void admitted(String session, Duration now) {
        if (presence.desktop(session).isEmpty()) {
            arriving.put(session, now);
        }
    }

    /** Handles a new observation of the host. */
    void observed(Duration now) {
        Map.copyOf(arriving).forEach((session, since) -> {
            var desktop = presence.desktop(session);
            desktop.ifPresent(found -> due.put(found.key(), now.plus(DELAY)));
            if (desktop.isPresent() || now.minus(since).compareTo(PATIENCE) > 0) {
                arriving.remove(session);
            }
        });
        Map.copyOf(due).forEach((key, time) -> {
            if (time.compareTo(now) <= 0) {
                due.remove(key);
                worker.execute(() -> show(key));
            }
        });
    }

    private void show(String key) {
        try {
            source.message(key, NOTICE);
        } catch (SessionSourceException e) {
            LOG.warn("could not tell the user of key={} that files are not kept: {}", key, e.getMessage());
        }
    }
}
