package io.usher.node.api.watch;

import com.google.protobuf.MessageLite;
import io.grpc.stub.ServerCallStreamObserver;
import io.usher.core.command.Refusal.Detail;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.feed.FeedEntry;
import io.usher.node.feed.FeedPosition;
import io.usher.node.feed.Next;
import io.usher.node.feed.Subscription;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.ResponseHeader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends one watch to one client, as fast as the client reads it. Keeps only its position in the feed, and the present
 * objects until they have been sent.
 */
final class WatchStream<T, E, R extends MessageLite> {

    /** Present objects in one message, some 100 KiB. */
    private static final int CHUNK = 256;
    /** Messages until other watches get their turn on the thread. */
    private static final int TURN = 256;

    private final ServerCallStreamObserver<R> observer;
    private final Watch<T, E, R> watch;
    private final ChangeMessages messages;
    private final Executor turns;
    private final AtomicInteger wanted = new AtomicInteger();

    // Set once, before the first turn.
    private volatile Optional<Source<T>> source = Optional.empty();
    private volatile boolean progressDue;
    private volatile boolean ended;
    // Used in a turn only, once there is a source.
    private boolean announced;
    private long sentRevision;

    /** The source of the messages. */
    private record Source<T>(Iterator<T> present, ResponseHeader start, Subscription feed) {}

    WatchStream(ServerCallStreamObserver<R> observer, Watch<T, E, R> watch, ChangeMessages messages, Executor turns) {
        this.observer = observer;
        this.watch = watch;
        this.messages = messages;
        this.turns = turns;
    }

    /**
     * Starts to send.
     *
     * @param present objects to send first
     * @param start returns the revision after which changes follow
     */
    void begin(List<T> present, ResponseHeader start, Subscription feed) {
        sentRevision = start.getRevision();
        source =
                Optional.of(new Source<>(present.stream().filter(watch::isAbout).iterator(), start, feed));
        proceed();
        if (ended) {
            feed.close();
        }
    }

    /** Sends pending messages when its turn has come. Any thread may call it at any time. */
    void proceed() {
        if (wanted.getAndIncrement() == 0) {
            turns.execute(this::turn);
        }
    }

    private void turn() {
        int seen = wanted.get();
        try {
            if (!takeTurn() || wanted.addAndGet(-seen) > 0) {
                turns.execute(this::turn);
            }
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /** Sends the client its progress, unless it is already up to date. */
    void tellProgress() {
        progressDue = true;
        proceed();
    }

    void end() {
        ended = true;
        source.ifPresent(from -> from.feed().close());
    }

    void fail(Throwable failure) {
        if (!ended) {
            end();
            observer.onError(StatusMapping.toStatus(failure));
        }
    }

    /** Returns false when the turn ended before the work. */
    private boolean takeTurn() {
        Optional<Source<T>> from = source;
        for (int sent = 0; sent < TURN; sent++) {
            if (ended || from.isEmpty() || !observer.isReady() || !step(from.get())) {
                return true;
            }
        }
        return false;
    }

    /** Sends one message or skips one revision; returns false when there is nothing to do. */
    private boolean step(Source<T> from) {
        if (from.present().hasNext()) {
            observer.onNext(watch.message(from.start(), chunk(from.present()), true));
            return true;
        }
        if (!announced) {
            announced = true;
            observer.onNext(watch.message(from.start(), List.of(), false));
            return true;
        }
        Next next = from.feed().next();
        if (next instanceof Next.Change change) {
            tell(change.entry());
            return true;
        }
        if (next instanceof Next.FellOff fell) {
            fail(ApiException.of(
                    ErrorReason.ERROR_REASON_SLOW_CONSUMER, new Detail("oldest", Long.toString(fell.oldest()))));
        } else if (next instanceof Next.UpToDate upToDate) {
            tellProgress(upToDate.position());
        }
        return false;
    }

    private void tell(FeedEntry entry) {
        if (entry.revision() <= sentRevision) {
            // The state shows a revision slightly earlier than the feed.
            return;
        }
        messages.of(watch, entry).ifPresent(message -> {
            observer.onNext(message);
            sentRevision = entry.revision();
        });
    }

    private void tellProgress(FeedPosition position) {
        if (progressDue && position.revision() > sentRevision) {
            observer.onNext(messages.progress(watch, position));
            sentRevision = position.revision();
        }
        progressDue = false;
    }

    private List<E> chunk(Iterator<T> present) {
        List<E> chunk = new ArrayList<>();
        while (present.hasNext() && chunk.size() < CHUNK) {
            chunk.add(watch.present(present.next()));
        }
        return chunk;
    }
}
