package io.usher.node.api.watch;

import com.google.protobuf.MessageLite;
import io.usher.core.event.Event;
import io.usher.core.state.BrokerView;
import io.usher.proto.v1.ResponseHeader;
import java.util.List;
import java.util.Optional;

/**
 * Defines the contents of one watch.
 *
 * @param <T> an object of the state
 * @param <E> message of one change
 * @param <R> message of everything that one revision changed
 */
public interface Watch<T, E, R extends MessageLite> {

    /** Returns the objects that the watch is about. Runs under the read lock: must be short. */
    List<T> present(BrokerView view);

    /** Whether the watch is about one of these objects. For a filter that would take too long under the lock. */
    default boolean isAbout(T object) {
        return true;
    }

    /** Returns a value that is equal for watches that send the same messages. */
    default Object selection() {
        return this;
    }

    /** Returns the message for an object at the start of the watch. */
    E present(T object);

    /** Returns the message for a change; empty when the watch is not about it. */
    Optional<E> change(Event event);

    R message(ResponseHeader header, List<E> changes, boolean initial);
}
