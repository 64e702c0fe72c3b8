package io.usher.node.founding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What brokers make of each other while they found a site. */
class FoundingTest {

    private static final List<String> ALL = List.of("b1", "b2", "b3");

    private final Map<String, MemoryBallot> disks = new TreeMap<>();

    @Test
    void foundsOneGroupWhenAllHaveTheSameList() throws IOException {
        Founding first = broker("b1", ALL);
        Founding second = broker("b2", ALL);
        Founding third = broker("b3", ALL);

        meet(first, second, third);

        assertThat(List.of(first, second, third)).allMatch(Founding::isFounded);
        assertThat(disks.values().stream().map(MemoryBallot::founded).distinct())
                .hasSize(1);
    }

    @Test
    void aMajorityAloneWaits() throws IOException {
        Founding first = broker("b1", ALL);
        Founding second = broker("b2", ALL);

        meet(first, second);

        assertThat(List.of(first, second)).noneMatch(Founding::isFounded);
        assertThat(disks.values()).allMatch(disk -> disk.promised().isEmpty());
    }

    @Test
    void refusesWithBothListsWhenOneIsToldThatItIsAlone() throws IOException {
        Founding first = broker("b1", ALL);
        Founding second = broker("b2", ALL);
        Founding alone = broker("b3", List.of("b3"));
        alone.advance(Map.of());

        meet(first, second, alone);

        assertThat(alone.isFounded()).isTrue();
        assertThat(List.of(first, second)).noneMatch(Founding::isFounded);
        assertThat(first.refusal().orElseThrow()).contains("[b3]", "[b1, b2, b3]");
    }

    @Test
    void whoeverDiffersHearsOfItBeforeItServes() {
        Founding alone = broker("b3", List.of("b3"));

        alone.hear(broker("b1", ALL).self());

        assertThat(alone.refusal().orElseThrow())
                .contains("broker b3 is configured with [b3]", "broker b1 with [b1, b2, b3]");
    }

    @Test
    void aSiteThatRunsIsNotFoundedAgainByABrokerThatItMisses() throws IOException {
        Founding emptied = broker("b3", List.of("b3"));

        emptied.missed(UUID.randomUUID().toString());
        emptied.advance(Map.of());

        assertThat(emptied.isFounded()).isFalse();
        assertThat(emptied.refusal().orElseThrow()).contains("is already running", "right disk");
    }

    @Test
    void saysWhichBackupsDiffer() {
        disks.put("b2", new MemoryBallot(UUID.randomUUID(), Optional.of("monday#1")));
        Founding restored = broker("b2", ALL);

        restored.hear(broker("b1", ALL).self());

        assertThat(restored.refusal().orElseThrow()).contains("the backup monday#1", "an empty storage directory");
    }

    private Founding broker(String id, List<String> founders) {
        MemoryBallot disk = disks.computeIfAbsent(id, any -> new MemoryBallot(UUID.randomUUID(), Optional.empty()));
        return new Founding("bremen", id, founders, disk);
    }

    /** Often enough that nothing is left to say. */
    private static void meet(Founding... brokers) throws IOException {
        for (int round = 0; round < 4; round++) {
            for (Founding broker : brokers) {
                Map<String, Founder> heard = new TreeMap<>();
                for (Founding other : brokers) {
                    if (other != broker && broker.others().contains(other.self().id())) {
                        heard.put(other.self().id(), other.self());
                    }
                }
                broker.advance(heard);
            }
        }
    }
}
