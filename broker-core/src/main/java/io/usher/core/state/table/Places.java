package io.usher.core.state.table;

import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.host.HostId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The places of one pool, numbered in the order of their hosts' ids, with gaps for new ones. When a gap is used up all
 * are renumbered, which keeps their order, and with it that of every table that they are sorted in.
 */
public final class Places {

    private static final long GAP = 1L << 32;

    private final Map<HostId, Place> byHost = new LinkedHashMap<>();
    private final NavigableMap<HostId, Place> inOrder = new TreeMap<>();

    public Optional<Place> find(HostId host) {
        return Optional.ofNullable(byHost.get(host));
    }

    /** Creates the place of a host. */
    public Place add(CandidateVerdict standing) {
        HostId host = standing.host();
        if (gapAt(host) < 2) {
            renumber();
        }
        Place place = new Place(standing, before(host) + gapAt(host) / 2);
        byHost.put(host, place);
        inOrder.put(host, place);
        return place;
    }

    public Optional<Place> remove(HostId host) {
        inOrder.remove(host);
        return Optional.ofNullable(byHost.remove(host));
    }

    private long before(HostId host) {
        Map.Entry<HostId, Place> lower = inOrder.lowerEntry(host);
        return lower == null ? 0 : lower.getValue().number();
    }

    private long gapAt(HostId host) {
        Map.Entry<HostId, Place> higher = inOrder.higherEntry(host);
        return higher == null ? 2 * GAP : higher.getValue().number() - before(host);
    }

    private void renumber() {
        long number = 0;
        for (Place place : inOrder.values()) {
            number += GAP;
            place.number(number);
        }
    }
}
