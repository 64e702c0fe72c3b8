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
    void sendsTheStartOfEachTurnOfTheEventLoopAtOnceAndItsRestAsOneMessage() {
        read(SLOW + "a", SLOW + "b", SLOW + "c", SLOW + "d");
        endTurn();
        read(SLOW + "e");
        assertThat(sent).containsExactly(SLOW + "a", SLOW + "b", SLOW + "c" + SLOW + "d", SLOW + "e");
    }

    @Test
    void sendsAFullMessageAtOnceAndNeverAnEmptyOne() {
        String half = SLOW.repeat(MessageBatcher.FULL_BYTES / 2);

        read(SLOW, SLOW, half, half);
        assertThat(sent).containsExactly(SLOW, SLOW, half + half);

        endTurn();
        assertThat(sent).hasSize(3);
    }

    @Test
    void sendsThePartsOfAPictureOneByOneAndInOrder() {
        read(SLOW, SLOW, SLOW, "begin", "bits");

        assertThat(sent).containsExactly(SLOW, SLOW, SLOW, "begin", "bits");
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
