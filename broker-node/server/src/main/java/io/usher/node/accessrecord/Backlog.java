package io.usher.node.accessrecord;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The events that wait to be written. The thread that applies the log never waits for the disk: when the backlog is
 * full, events are left out and become a gap. Thread-safe.
 */
final class Backlog {
    private final int capacity;
    private final Deque<Run> closed = new ArrayDeque<>();
    private List<AccessEvent> events = new ArrayList<>();
    private int waiting;
    private long after;
    private long afterTime;
    private long last;
    private long lastTime;

    /** @param capacity in events */
    Backlog(int capacity) {
        this.capacity = capacity;
    }

    /** Adds the events of the next entry. */
    synchronized void add(long revision, long time, List<AccessEvent> ofEntry) {
        if (waiting + ofEntry.size() > capacity) {
            skipTo(revision, time);
            return;
        }
        events.addAll(ofEntry);
        waiting += ofEntry.size();
        last = revision;
        lastTime = time;
    }

    /** The events of the entries up to a revision will not be added. */
    synchronized void skipTo(long revision, long time) {
        // Without events a run is left to the gap, so that their number has a limit too.
        if (!events.isEmpty() || closed.isEmpty()) {
            closeRun();
        }
        after = revision;
        afterTime = time;
        last = revision;
        lastTime = time;
    }

    private void closeRun() {
        closed.add(new Run(after, afterTime, last, lastTime, events));
        events = new ArrayList<>();
        after = last;
        afterTime = lastTime;
    }

    /** Writes everything that was added so far. What the disk does not take stays. Only for one thread. */
    void writeTo(RecordDirectory directory) throws IOException {
        // Two steps, so that each attempt at a failing disk does not close another run.
        writeClosed(directory);
        synchronized (this) {
            closeRun();
        }
        writeClosed(directory);
    }

    private void writeClosed(RecordDirectory directory) throws IOException {
        for (Run run : closedRuns()) {
            directory.append(run);
            synchronized (this) {
                waiting -= closed.remove().events().size();
            }
        }
    }

    private synchronized List<Run> closedRuns() {
        return List.copyOf(closed);
    }
}
