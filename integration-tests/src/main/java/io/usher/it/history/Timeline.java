package io.usher.it.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The highest revision that the site had reported by a given moment: a later request must see at least that revision.
 */
final class Timeline {

    private record Observation(long nanos, long revision) {}

    private final List<Observation> observed = new ArrayList<>();

    /** Records that a client knew of the revision from this moment on. */
    void observed(long nanos, long revision) {
        observed.add(new Observation(nanos, revision));
    }

    /** To be called once, after all records. */
    void close() {
        observed.sort(Comparator.comparingLong(Observation::nanos));
        long highest = 0;
        for (int i = 0; i < observed.size(); i++) {
            highest = Math.max(highest, observed.get(i).revision());
            observed.set(i, new Observation(observed.get(i).nanos(), highest));
        }
    }

    /** Returns the highest revision that was reported before this moment; 0 before the first. */
    long floor(long nanos) {
        int from = 0;
        int to = observed.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (observed.get(middle).nanos() - nanos < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from == 0 ? 0 : observed.get(from - 1).revision();
    }
}
