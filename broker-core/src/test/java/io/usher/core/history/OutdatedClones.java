package io.usher.core.history;

import io.usher.core.transcript.Narrator;
import io.usher.core.transcript.Step;
import io.usher.core.transcript.Transcript;
import java.util.ArrayList;
import java.util.List;

/** Histories that begin with clones of two versions at work. Single random steps would never get there. */
public final class OutdatedClones {
    private OutdatedClones() {}

    public static HistoryGenerator generator(long seed) {
        List<Step> steps = new ArrayList<>();
        Transcript.all().stream()
                .filter(story -> story.name().equals("templates-outdated.txt"))
                .forEach(new Narrator(broker -> broker, (step, outcome) -> steps.add(step))::tell);
        return new HistoryGenerator(seed).after(steps);
    }
}
