package io.usher.node.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ThrottledOutputTest {

    private static final byte[] STEP = new byte[ThrottledOutput.STEP_BYTES];

    private final AtomicLong clock = new AtomicLong(5);
    private final List<Duration> rests = new ArrayList<>();
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();
    private final ThrottledOutput output = new ThrottledOutput(file, clock::get, nanos -> {
        rests.add(Duration.ofNanos(nanos));
        clock.addAndGet(nanos);
    });

    @Test
    void restsFourTimesAsLongAsItWorked() throws IOException {
        work(Duration.ofMillis(3));
        work(Duration.ofMillis(5));

        assertThat(rests).containsExactly(Duration.ofMillis(12), Duration.ofMillis(20));
        assertThat(file.size()).isEqualTo(2 * STEP.length);
    }

    @Test
    void writesSmallFilesAtOnce() throws IOException {
        clock.addAndGet(Duration.ofSeconds(1).toNanos());
        output.write(STEP, 1, STEP.length - 1);

        assertThat(rests).isEmpty();

        output.write(7);

        assertThat(rests).hasSize(1);
    }

    @Test
    void restsTwentySecondsInAll() throws IOException {
        work(Duration.ofSeconds(3));
        work(Duration.ofSeconds(3));
        work(Duration.ofSeconds(3));

        assertThat(rests).containsExactly(Duration.ofSeconds(12), Duration.ofSeconds(8), Duration.ZERO);
    }

    @Test
    void stopsWhenTheBrokerEnds() {
        ThrottledOutput interrupted = new ThrottledOutput(file, clock::get, nanos -> {
            throw new InterruptedException();
        });

        assertThatThrownBy(() -> interrupted.write(STEP)).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    private void work(Duration time) throws IOException {
        clock.addAndGet(time.toNanos());
        output.write(STEP);
    }
}
