package io.usher.node.founding;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.testing.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Administrators found a site with mistakes in their lists, correct them, and start and stop brokers in any order,
 * while messages get lost. No two groups that know of each other's brokers ever have a majority each. Groups that name
 * none of each other's brokers cannot meet.
 *
 * <p>{@code -Dusher.foundings=N} runs more, {@code -Dusher.seed=N} one again.
 */
class RandomFoundingTest {

    private static final int FOUNDINGS = Integer.getInteger("usher.foundings", 5_000);
    private static final int STEPS = 300;
    private static final List<String> IDS = List.of("b1", "b2", "b3", "b4", "b5");

    /** A machine with its disk, and the broker while it runs. */
    private static final class Machine {
        private final String id;
        private List<String> founders;
        private MemoryBallot disk = new MemoryBallot(UUID.randomUUID(), Optional.empty());
        private Optional<Founding> running = Optional.empty();
        /** What it was told since it last went on; messages may be as old as that. */
        private final Map<String, Founder> heard = new TreeMap<>();

        Machine(String id, List<String> founders) {
            this.id = id;
            this.founders = founders;
        }
    }

    private record Group(UUID id, Set<String> founders) {}

    @Test
    void twoGroupsThatKnowOfEachOtherNeverBothHaveAMajority() throws IOException {
        long first = Seeds.first();
        int count = System.getProperty("usher.seed") == null ? FOUNDINGS : 1;
        System.out.println("Random foundings from seed " + first + "; to run one again: -Dusher.seed=" + first);
        int founded = 0;
        for (int i = 0; i < count; i++) {
            founded += run(first + i);
        }
        // Otherwise it would show nothing.
        assertThat(founded).as("sites that were founded").isGreaterThan(count / 10);
    }

    private static int run(long seed) throws IOException {
        Random random = new Random(seed);
        Map<String, Machine> machines = new TreeMap<>();
        int size = random.nextBoolean() ? 3 : 5;
        IDS.subList(0, size).forEach(id -> machines.put(id, new Machine(id, founders(id, size, random))));
        Map<String, Group> groups = new TreeMap<>();
        for (int step = 0; step < STEPS; step++) {
            Machine machine = List.copyOf(machines.values()).get(random.nextInt(size));
            act(machine, machines, size, random);
            machine.disk
                    .founded()
                    .ifPresent(id -> groups.putIfAbsent(id.toString(), new Group(id, new HashSet<>(machine.founders))));
            check(groups, machines, seed);
        }
        return groups.isEmpty() ? 0 : 1;
    }

    private static void act(Machine machine, Map<String, Machine> machines, int size, Random random)
            throws IOException {
        int chance = random.nextInt(100);
        if (machine.running.isEmpty()) {
            if (machine.disk.promised().isEmpty()) {
                machine.disk = new MemoryBallot(UUID.randomUUID(), Optional.empty());
                machine.founders = chance < 40 ? founders(machine.id, size, random) : machine.founders;
            }
            machine.heard.clear();
            machine.running = machine.disk.founded().isPresent()
                    ? Optional.empty()
                    : Optional.of(new Founding("bremen", machine.id, machine.founders, machine.disk));
        } else if (chance < 3 || machine.running.get().refusal().isPresent()) {
            machine.running = Optional.empty();
        } else if (chance < 70) {
            compare(machine, machines, random);
        } else {
            machine.running.get().advance(machine.heard);
            machine.heard.clear();
        }
    }

    private static void compare(Machine machine, Map<String, Machine> machines, Random random) {
        for (String id : machine.running.orElseThrow().others()) {
            Optional<Machine> other = Optional.ofNullable(machines.get(id));
            Optional<Founder> word = other.flatMap(RandomFoundingTest::word);
            if (word.isPresent() && random.nextInt(10) > 0) {
                other.get()
                        .running
                        .ifPresent(asked -> asked.hear(machine.running.get().self()));
                if (random.nextInt(10) > 0) {
                    machine.heard.put(
                            id, other.flatMap(RandomFoundingTest::word).orElseThrow());
                }
            }
        }
    }

    /** A broker whose site is founded goes on to say so. */
    private static Optional<Founder> word(Machine machine) {
        return machine.disk
                .founded()
                .map(group -> new Founder(
                        "bremen", machine.id, machine.founders, "", "", group.toString(), true, Optional.empty()))
                .or(() -> machine.running.map(Founding::self));
    }

    /** Mostly the right ones; this one is always among them, as the configuration demands. */
    private static List<String> founders(String self, int size, Random random) {
        List<String> right = IDS.subList(0, size);
        if (random.nextInt(3) > 0) {
            return right;
        }
        List<String> others = new ArrayList<>(List.of("b1", "b2", "b3", "b4", "b5", "b9"));
        others.remove(self);
        Collections.shuffle(others, random);
        List<String> wrong = new ArrayList<>(others.subList(0, 2 * random.nextInt(3)));
        wrong.add(self);
        Collections.sort(wrong);
        return wrong;
    }

    private static void check(Map<String, Group> groups, Map<String, Machine> machines, long seed) {
        List<Group> able = groups.values().stream()
                .filter(group -> 2 * members(group, machines) > group.founders().size())
                .toList();
        for (Group one : able) {
            for (Group other : able) {
                assertThat(one.equals(other) || Collections.disjoint(one.founders(), other.founders()))
                        .as("-Dusher.seed=%d: %s and %s could both commit", seed, one, other)
                        .isTrue();
            }
        }
    }

    private static long members(Group group, Map<String, Machine> machines) {
        return machines.values().stream()
                .filter(machine -> machine.disk.founded().equals(Optional.of(group.id())))
                .count();
    }
}
