package io.usher.node.gateway.portal.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageBatcherTest {
    /** The first byte of a slow-path packet. */
    private static final String SLOW = "\3";

    private final List<Runnable> tasks = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private final MessageBatcher batcher = new MessageBatcher(tasks::add, message -> sent.add(message.toString()));

    @Test
    void sendsOneMessageForEachTurnOfTheEventLoop() {
        read(SLOW + "a", SLOW + "b");
        endTurn();
        read(SLOW + "c");
        endTurn();

        assertThat(sent).containsExactly(SLOW + "a" + SLOW + "b", SLOW + "c");
    }

    @Test
    void sendsAFullMessageAtOnceAndNeverAnEmptyOne() {
        String half = SLOW.repeat(MessageBatcher.FULL_BYTES / 2);

        read(half, half, SLOW);
        assertThat(sent).containsExactly(half + half);

        endTurn();
        assertThat(sent).containsExactly(half + half, SLOW);
    }

    @Test
    void sendsThePartsOfAPictureOneByOneAndInOrder() {
        read(SLOW, "begin", "bits");

        assertThat(sent).containsExactly(SLOW, "begin", "bits");
    }

    private void read(String... records) {
        for (String record : records) {
            batcher.add(Buffer.buffer(record));
        }
    }

    private void endTurn() {
        tasks.forEach(Runnable::run);
        tasks.clear();
    }
}
