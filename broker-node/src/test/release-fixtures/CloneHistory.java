package io.usher.core.power;

import io.usher.core.Broker;
import io.usher.core.transcript.Step;
import java.util.function.BiConsumer;

/** The histories of {@link CloneWorld}, with personal desktops, failing drivers and restores. */
public final class CloneHistory {

    /** {@code compile} adds a call of this to a copy of {@link Farm}, before each command. */
    static BiConsumer<Broker, Step> listener;

    public static void run(int seed, int steps, BiConsumer<Broker, Step> beforeEachCommand) {
        listener = beforeEachCommand;
        new CloneWorld(seed, CloneCall.Bug.NONE, farm -> {}).run(steps);
    }
}
