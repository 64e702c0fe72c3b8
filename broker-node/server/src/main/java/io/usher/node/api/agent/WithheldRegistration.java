package io.usher.node.api.agent;

import io.usher.core.command.RegisterHost;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.replication.Freshness;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The part of a stream's registration that the feature level of the site does not allow yet. */
final class WithheldRegistration {

    private record Partial(RegisterHost wanted, RegisterHost registered) {}

    // A stream handles one message at a time, on changing threads.
    private volatile Optional<Partial> partial = Optional.empty();

    /** Records what the agent sent, and what of it was registered. */
    void set(RegisterHost wanted, RegisterHost registered) {
        partial = wanted.equals(registered) ? Optional.empty() : Optional.of(new Partial(wanted, registered));
    }

    /** Registers again if the level has been raised far enough, without another message of the agent. */
    CompletionStage<Void> complete(Supplier<Call> calls) {
        Optional<Partial> rest = partial;
        if (rest.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Call call = calls.get();
        return call.read(Freshness.STALE, BrokerView::featureLevel).thenCompose(level -> {
            RegisterHost allowed = rest.get().wanted().at(level.value());
            if (rest.get().registered().needs().covers(allowed.needs())) {
                return CompletableFuture.completedFuture(null);
            }
            set(rest.get().wanted(), allowed);
            return call.submit(allowed).thenAccept(Call::accepted);
        });
    }
}
