package io.usher.node.accessrecord;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Recognizes the launch events that belong to one click. An .rdp file causes one when it is downloaded, and one for
 * each time that its client connects. For one thread.
 */
final class RepeatedLaunches {

    /** As long as the portal's files can launch. */
    private static final long WINDOW_MILLIS = Duration.ofMinutes(5).toMillis();

    /** Further launches within the window all count. */
    private static final int MAX_RECENT = 100_000;

    private record Key(String user, String resource) {}

    private record First(long time, boolean hasConnected) {}

    /** The oldest first. */
    private final Map<Key, First> recent = new LinkedHashMap<>();

    /** Takes the next event, and returns whether it is a launch that repeats an earlier one. */
    boolean take(Line line, AccessKind kind) {
        if (kind == AccessKind.LOGON) {
            // A tab launches once, so the next launch is another click.
            recent.remove(key(line));
        } else if (kind == AccessKind.CONNECT) {
            recent.computeIfPresent(key(line), (key, first) -> new First(first.time(), true));
        }
        return kind == AccessKind.LAUNCH && isRepeated(line);
    }

    private boolean isRepeated(Line launch) {
        Iterator<First> oldest = recent.values().iterator();
        while (oldest.hasNext() && oldest.next().time() + WINDOW_MILLIS < launch.time()) {
            oldest.remove();
        }
        String detail = launch.detail();
        if (detail.equals(UsageEvents.PRELAUNCH)) {
            return false;
        }
        Key key = key(launch);
        First first = recent.get(key);
        // A file that is opened late gets a new session, because the seat of its download has expired.
        if (first != null && (!first.hasConnected() || detail.equals(UsageEvents.EXISTING_SESSION))) {
            return true;
        }
        recent.remove(key);
        if (recent.size() < MAX_RECENT) {
            recent.put(key, new First(launch.time(), false));
        }
        return false;
    }

    private static Key key(Line line) {
        return new Key(line.user(), line.resource());
    }
}
