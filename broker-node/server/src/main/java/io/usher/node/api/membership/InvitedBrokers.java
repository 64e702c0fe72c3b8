package io.usher.node.api.membership;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinToken;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupControl;
import io.usher.proto.v1.AddBrokerResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Automatically adds waiting brokers that joined with a token, on behalf of the administrator who created the token.
 * Other brokers wait for an administrator. Thread-safe.
 */
public final class InvitedBrokers {

    public static final Duration TICK = Duration.ofSeconds(1);

    /** A site with this many voters survives two failures; more would only make changes slower. */
    private static final int VOTERS = 5;

    private static final Duration TIME = Duration.ofSeconds(30);
    private static final Logger LOG = LoggerFactory.getLogger(InvitedBrokers.class);

    private final Calls calls;
    private final GroupControl control;
    private final BrokerAddition addition;
    private final AtomicBoolean isBusy = new AtomicBoolean();

    public InvitedBrokers(Calls calls, GroupControl control, BrokerAddition addition) {
        this.calls = calls;
        this.control = control;
        this.addition = addition;
    }

    /** Adds one broker that waits, unless another one is being added. */
    public void tick() {
        List<BrokerId> waiting = addition.waiting().stream()
                .map(joiner -> joiner.peer().id())
                .filter(id -> control.members().find(id).isEmpty())
                .toList();
        if (control.leading() && !waiting.isEmpty() && isBusy.compareAndSet(false, true)) {
            add(waiting).whenComplete((done, failure) -> {
                isBusy.set(false);
                if (failure != null) {
                    LOG.debug("none of the waiting brokers {} was added; trying again", waiting, failure);
                }
            });
        }
    }

    private record Invited(BrokerId id, JoinToken token) {}

    private CompletionStage<Optional<AddBrokerResponse>> add(List<BrokerId> waiting) {
        Call call = calls.open(TIME);
        return call.read(Freshness.LINEARIZABLE, view -> first(view, waiting))
                .thenCompose(found -> found.value()
                        .map(invited -> add(call, invited))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }

    private static Optional<Invited> first(BrokerView view, List<BrokerId> waiting) {
        return waiting.stream()
                .flatMap(id -> view.security().joinTokens().stream()
                        .filter(token -> token.settings().purpose() == JoinPurpose.BROKER)
                        .filter(token -> token.joined().contains(id.value()))
                        .map(token -> new Invited(id, token)))
                .findFirst();
    }

    private CompletionStage<Optional<AddBrokerResponse>> add(Call call, Invited invited) {
        boolean isStandby = control.members().voters().size() >= VOTERS;
        Call named = invited.token().creator().map(call::inNameOf).orElse(call);
        LOG.info(
                "adding broker {}, which joined with token {}",
                invited.id(),
                invited.token().id());
        return addition.admit(named, invited.id(), isStandby).thenApply(Optional::of);
    }
}
