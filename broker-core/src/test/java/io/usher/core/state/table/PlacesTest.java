package io.usher.core.state.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.host.HostId;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Places of equal score stand in the order of their hosts' ids, in whatever order the hosts came. */
class PlacesTest {

    private static final int HOSTS = 1_000;

    private final Places places = new Places();
    private final NavigableSet<Place> sorted = new TreeSet<>();

    @Test
    void standInOrderWhenEveryHostComesBeforeAllOthers() {
        IntStream.range(0, HOSTS).map(i -> HOSTS - i).forEach(this::add);

        assertThat(hosts()).hasSize(HOSTS).isSorted();
    }

    @Test
    void standInOrderWhenEveryHostComesBetweenTheLastTwo() {
        add(0);
        add(HOSTS);
        IntStream.range(1, HOSTS).forEach(this::add);

        assertThat(hosts()).hasSize(HOSTS + 1).isSorted();
    }

    @Test
    void standInOrderWhenHostsComeAndGo() {
        SplittableRandom chance = new SplittableRandom(4711);
        for (int i = 0; i < 20 * HOSTS; i++) {
            HostId host = id(chance.nextInt(HOSTS));
            places.find(host)
                    .ifPresentOrElse(
                            place -> {
                                assertThat(sorted.remove(place)).isTrue();
                                places.remove(host);
                            },
                            () -> sorted.add(places.add(standing(host))));
        }

        assertThat(hosts()).hasSizeGreaterThan(HOSTS / 3).isSorted();
    }

    private void add(int host) {
        sorted.add(places.add(standing(id(host))));
    }

    private List<HostId> hosts() {
        return sorted.stream().map(place -> place.standing().host()).toList();
    }

    private static HostId id(int number) {
        return new HostId(String.format(Locale.ROOT, "h%05d", number));
    }

    private static CandidateVerdict standing(HostId host) {
        return new CandidateVerdict(host, Verdict.ELIGIBLE, 0, ScoreTerms.NONE);
    }
}
