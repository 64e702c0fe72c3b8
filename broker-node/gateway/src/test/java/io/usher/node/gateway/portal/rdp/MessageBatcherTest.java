package io.usher.node.gateway.portal.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageBatcherTest {
    private final List<Runnable> tasks = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private final MessageBatcher batcher = new MessageBatcher(tasks::add, message -> sent.add(message.toString()));

    @Test
    void sendsOneMessageForEachTurnOfTheEventLoop() {
        read("a", "b");
        endTurn();
        read("c");
        endTurn();

        assertThat(sent).containsExactly("ab", "c");
    }

    @Test
    void sendsAFullMessageAtOnceAndNeverAnEmptyOne() {
        String half = "x".repeat(MessageBatcher.FULL_BYTES / 2);

        read(half, half, "y");
        assertThat(sent).containsExactly(half + half);

        endTurn();
        assertThat(sent).containsExactly(half + half, "y");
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
