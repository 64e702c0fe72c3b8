package io.usher.node.api.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WatchTurnsTest {

    private final Queue<Runnable> atOnce = new ArrayDeque<>();
    private final Queue<Runnable> afterPause = new ArrayDeque<>();
    private final WatchTurns turns = new WatchTurns(atOnce::add, afterPause::add);
    private final List<Integer> served = new ArrayList<>();

    @Test
    void aFewWatchesNeverWait() {
        for (int round = 0; round < 100; round++) {
            ask(3);
            atOnce.remove().run();
        }

        assertThat(served).hasSize(300);
        assertThat(afterPause).isEmpty();
    }

    @Test
    void manyWatchesTakeTheirTurnsInOrderWithPauses() {
        ask(WatchTurns.AT_A_TIME + 1);

        atOnce.remove().run();
        assertThat(served).hasSize(WatchTurns.AT_A_TIME);
        assertThat(atOnce).isEmpty();

        afterPause.remove().run();
        assertThat(served).hasSize(WatchTurns.AT_A_TIME + 1).isSorted();
        assertThat(afterPause).isEmpty();
    }

    private void ask(int watches) {
        IntStream.range(0, watches).forEach(watch -> turns.execute(() -> served.add(watch)));
    }
}
