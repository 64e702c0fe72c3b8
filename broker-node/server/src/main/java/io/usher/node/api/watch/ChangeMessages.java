package io.usher.node.api.watch;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.MessageLite;
import io.usher.core.event.Event;
import io.usher.node.api.call.Headers;
import io.usher.node.feed.FeedEntry;
import io.usher.node.feed.FeedPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the message for a revision once for all watches with the same filter, and caches the latest. Used only within
 * a watch's turn.
 */
final class ChangeMessages {

    /** Measured in serialized form; the objects take about four times as much. */
    private static final int MAX_BYTES = 2 << 20;

    private record Key(Object selection, long revision) {}

    private final Headers headers;
    private final Cache<Key, MessageLite> kept = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MAX_BYTES)
            // A larger message is kept too, alone: it is the costliest one to build again.
            .weigher((Key key, MessageLite message) -> Math.min(message.getSerializedSize(), MAX_BYTES))
            .build();

    ChangeMessages(Headers headers) {
        this.headers = headers;
    }

    /** Returns the message; empty when the watch is about none of the changes. */
    <E, R extends MessageLite> Optional<R> of(Watch<?, E, R> watch, FeedEntry entry) {
        Key key = new Key(watch.selection(), entry.revision());
        @SuppressWarnings("unchecked") // Equal selections belong to one kind of watch.
        R known = (R) kept.getIfPresent(key);
        if (known != null) {
            return Optional.of(known);
        }
        List<E> changes = new ArrayList<>();
        for (Event event : entry.events()) {
            watch.change(event).ifPresent(changes::add);
        }
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        R message = watch.message(headers.of(entry.revision(), entry.time()), changes, false);
        kept.put(key, message);
        return Optional.of(message);
    }

    /** Returns a message without changes. */
    <R extends MessageLite> R progress(Watch<?, ?, R> watch, FeedPosition position) {
        return watch.message(headers.of(position.revision(), position.time()), List.of(), false);
    }
}
