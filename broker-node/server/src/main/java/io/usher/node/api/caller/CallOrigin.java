package io.usher.node.api.caller;

import io.grpc.Context;
import io.usher.core.model.security.Origin;
import java.util.Optional;
import java.util.function.Supplier;

/** The original caller of a call that one broker forwards to another. */
public final class CallOrigin {

    private static final Context.Key<Optional<Origin>> KEY = Context.keyWithDefault("origin", Optional.empty());

    private CallOrigin() {}

    /** The original caller at another broker; empty for a call that was made here. */
    public static Optional<Origin> passedOn() {
        return KEY.get();
    }

    /** Returns the present context with the address of a caller at another broker. For the peer address only. */
    public static Context with(Origin origin) {
        return Context.current().withValue(KEY, Optional.of(origin));
    }

    /** Runs a task on behalf of the original caller. */
    public static <T> T on(Optional<Origin> origin, Supplier<T> work) {
        Context context = Context.current().withValue(KEY, origin);
        Context before = context.attach();
        try {
            return work.get();
        } finally {
            context.detach(before);
        }
    }
}
