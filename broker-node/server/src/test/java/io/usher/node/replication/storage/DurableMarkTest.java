package io.usher.node.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableMarkTest {
    private static final int STOPS = 50;

    /** A broker that stops interrupts the timer, which may be writing the mark, and then writes the mark itself. */
    @Test
    void anInterruptedWriteDoesNotSpoilTheLastOne(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("durable");
        DurableMark mark = DurableMark.open(file);
        CyclicBarrier together = new CyclicBarrier(2);
        for (long index = 0; index < STOPS; index++) {
            FutureTask<Void> timer = new FutureTask<>(() -> {
                together.await();
                Thread.currentThread().interrupt();
                mark.advance(STOPS);
                return null;
            });
            new Thread(timer).start();
            together.await();

            mark.advance(index);

            assertThatThrownBy(timer::get).hasCauseInstanceOf(ClosedByInterruptException.class);
            assertThat(DurableMark.open(file).index()).isEqualTo(index);
        }
    }
}
