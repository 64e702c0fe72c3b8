package io.usher.it.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * One fault of a round, with every random choice that it needs. The site recovers before the next step.
 *
 * @param victim 0 for the primary, 1 or 2 for a secondary
 * @param variant not negative; chooses among the forms of the fault
 * @param hold how long the fault lasts at least
 * @param second a fault that hits one or more other brokers meanwhile
 */
record Step(Fault fault, int victim, int variant, Duration hold, Optional<Fault> second) {
    private static final List<Fault> OVERLAPPING =
            Stream.of(Fault.values()).filter(Fault::overlaps).toList();

    /** From far less than an election timeout to several of them. */
    private static final int LONGEST_HOLD_MILLIS = 4_000;

    /** Returns one step for each fault, in random order. Half of them hit the primary. */
    static List<Step> ofEveryFault(Random chance) {
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        Collections.shuffle(faults, chance);
        List<Step> steps = new ArrayList<>();
        for (Fault fault : faults) {
            steps.add(new Step(
                    fault,
                    Math.max(fault == Fault.HANGING_DISK ? 1 : 0, chance.nextInt(4) - 1),
                    chance.nextInt(Integer.MAX_VALUE),
                    Duration.ofMillis(chance.nextInt(LONGEST_HOLD_MILLIS)),
                    fault.overlaps() && chance.nextBoolean()
                            ? Optional.of(OVERLAPPING.get(chance.nextInt(OVERLAPPING.size())))
                            : Optional.empty()));
        }
        return steps;
    }

    boolean has(Fault other) {
        return fault == other || second.equals(Optional.of(other));
    }

    /** Returns the form that the variant stands for. */
    <T> T oneOf(List<T> forms) {
        return forms.get(variant % forms.size());
    }

    /** Returns a choice that is independent of {@link #oneOf}. */
    boolean isHarsh() {
        return variant > Integer.MAX_VALUE / 2;
    }
}
