package io.usher.core.state.table;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keys by due time, in order of time and then of key. All keys of one log entry have the same time and share one node
 * of the tree, so that a logon storm costs a node for each entry and not for each user.
 *
 * @param <T> a time or a position in the log
 * @param <K> the key; each has at most one entry for the same time
 */
public final class DeadlineIndex<T extends Comparable<? super T>, K extends Comparable<? super K>> {

    private final NavigableMap<T, List<K>> byTime = new TreeMap<>();
    private int size;

    public int size() {
        return size;
    }

    /** Adds a key; no change when it is present at that time. */
    public void add(T time, K key) {
        List<K> keys = byTime.computeIfAbsent(time, same -> new ArrayList<>(1));
        int place = place(keys, key);
        if (place < 0) {
            keys.add(-place - 1, key);
            size++;
        }
    }

    /** Removes a key; no change when it is absent at that time. */
    public void remove(T time, K key) {
        List<K> keys = byTime.get(time);
        if (keys == null) {
            return;
        }
        int place = place(keys, key);
        if (place >= 0) {
            keys.remove(place);
            size--;
            if (keys.isEmpty()) {
                byTime.remove(time);
            }
        }
    }

    /** The next due time. */
    public Optional<T> next() {
        return byTime.isEmpty() ? Optional.empty() : Optional.of(byTime.firstKey());
    }

    /** The first key that is due. There must be one. */
    public K first() {
        return byTime.firstEntry().getValue().get(0);
    }

    /** The keys that are due at a time, the earliest first. */
    public List<K> due(T now, int limit) {
        return byTime.headMap(now, true).values().stream()
                .flatMap(List::stream)
                .limit(limit)
                .toList();
    }

    /** As by a binary search; mostly the first key is removed, and a new one is added at the end. */
    private static <K extends Comparable<? super K>> int place(List<K> keys, K key) {
        int last = keys.size() - 1;
        if (last < 0 || keys.get(last).compareTo(key) < 0) {
            return -last - 2;
        }
        return keys.get(0).equals(key) ? 0 : Collections.binarySearch(keys, key);
    }
}
