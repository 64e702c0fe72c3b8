package io.usher.it.campaign;

import io.usher.it.cluster.FileTree;
import io.usher.it.history.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Plays rounds until the time is up, and prints the totals. Used once, by one thread. */
public final class Campaign {
    /** How often a round has each fault. */
    private static final int REPEATS = 2;

    private static final int SHOWN_VIOLATIONS = 3;
    private static final int SHOWN_CHARACTERS = 300;

    private final Path folder;
    private final int brokers;
    private final Consumer<String> out;
    private final Map<Fault, Integer> faults = new EnumMap<>(Fault.class);
    private long operations;
    private int rounds;
    private int failed;

    /** @param folder keeps the history, logs and disks of each failed round */
    public Campaign(Path folder, int brokers, Consumer<String> out) {
        this.folder = folder;
        this.brokers = brokers;
        this.out = out;
    }

    /**
     * Returns whether all guarantees held. Each round has the seed after that of the one before, so a campaign with the
     * seed of a failed round begins with the same faults. Their timing depends on the machine.
     */
    public boolean run(long seed, Duration length) throws IOException {
        out.accept("seed " + seed);
        long start = System.nanoTime();
        long end = start + length.toNanos();
        while (end - System.nanoTime() > 0) {
            play(seed + rounds++, end);
        }
        out.accept("seed " + seed + ": " + brokers + " brokers, "
                + Duration.ofNanos(System.nanoTime() - start).toMinutes() + " minutes, "
                + rounds + " rounds, " + failed + " failed, " + operations + " operations, "
                + faults.values().stream().mapToInt(Integer::intValue).sum() + " faults " + faults);
        return failed == 0;
    }

    private void play(long seed, long end) throws IOException {
        out.accept("round " + rounds + ", seed " + seed);
        Path place = Files.createDirectories(folder.resolve("seed-" + seed));
        Iterator<Step> steps = plan(seed).stream()
                .takeWhile(step -> end - System.nanoTime() > 0)
                .iterator();
        Round round = new Round(place, seed, Round.Load.HEAVY, out);
        Round.Verdict verdict = round.play(Round.brokers().withBrokers(brokers).asInProduction(), steps);
        operations += verdict.operations();
        verdict.faults().forEach(fault -> faults.merge(fault, 1, Integer::sum));
        out.accept("  " + verdict.operations() + " operations, "
                + verdict.faults().size() + " faults, " + verdict.coverage().terms() + " terms, "
                + verdict.violations().size() + " violations");
        if (verdict.violations().isEmpty()) {
            FileTree.delete(place);
            return;
        }
        failed++;
        List<String> violations =
                verdict.violations().stream().map(Violation::toString).toList();
        violations.stream()
                .limit(SHOWN_VIOLATIONS)
                .forEach(text -> out.accept("  " + text.substring(0, Math.min(text.length(), SHOWN_CHARACTERS))));
        out.accept("  FAILED, see " + Files.write(place.resolve("violations.txt"), violations));
    }

    /** Returns the steps of the round with this seed. */
    static List<Step> plan(long seed) {
        // The first numbers of Random are alike for seeds that are alike.
        Random chance = new Random(new SplittableRandom(seed).nextLong());
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < REPEATS; i++) {
            steps.addAll(Step.ofEveryFault(chance));
        }
        return steps;
    }
}
