package io.usher.node.replication.ratisfixes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;
import org.junit.jupiter.api.Test;

class KeptSignalTest {

    @Test
    void signalsBeforeAWaitEndThatWaitAndNoLaterOne() throws InterruptedException {
        AwaitForSignal signal = new KeptSignal("test");
        signal.signal();
        signal.signal();
        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isTrue();
        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isFalse();
    }
}
