package io.usher.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpTest {

    private static final Duration BUSY = Duration.ofMillis(150);

    private final List<String> events = new ArrayList<>();

    private final WarmUp.Exercise exercise = new WarmUp.Exercise() {
        @Override
        public int rounds() {
            return 2;
        }

        @Override
        public void round() {
            events.add("round");
        }

        @Override
        public void close() {
            events.add("close");
        }
    };

    @Test
    void startsARoundOnlyAfterAnIdlePause() throws Exception {
        Iterator<Boolean> idle = List.of(false, true, true, false, false, true).iterator();
        WarmUp warmUp = new WarmUp(() -> {
            boolean isIdle = idle.next();
            events.add(isIdle ? "idle" : "busy");
            return isIdle ? Duration.ZERO : BUSY;
        });

        assertThat(warmUp.run(() -> exercise)).isTrue();
        assertThat(events).containsExactly("busy", "idle", "idle", "round", "busy", "busy", "idle", "round", "close");
    }

    @Test
    void givesUpInAProcessThatStaysBusy() throws Exception {
        WarmUp warmUp = new WarmUp(() -> events.isEmpty() ? Duration.ZERO : BUSY);

        assertThat(warmUp.run(() -> exercise)).isFalse();
        assertThat(events).containsExactly("round", "close");
    }
}
