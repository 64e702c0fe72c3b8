package io.usher.node.api.membership;

import io.usher.core.command.RemoveBroker;
import io.usher.core.decide.enrollment.RemovedMachines;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.RetryDelays;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.GroupChangeException;
import io.usher.node.replication.GroupControl;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.wire.CallFailures;
import io.usher.proto.v1.RemoveBrokerResponse;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Removes one broker from the site, on the primary: first from the Raft group, then the site records that its id cannot
 * be reused. A primary that is to be removed transfers the leadership first, and the next one removes it. Each step
 * checks what is done already, so that a repeated request, at any primary, continues from the current state of the
 * group.
 */
public final class BrokerRemoval {

    private final Call call;
    private final GroupControl control;
    private final Quorum quorum;
    private final BrokerId id;

    public BrokerRemoval(Call call, GroupControl control, Quorum quorum, BrokerId id) {
        this.call = call;
        this.control = control;
        this.quorum = quorum;
        this.id = id;
    }

    /** Returns the result that {@link #run} would have at this moment, and changes nothing. */
    public CompletionStage<RemoveBrokerResponse> dryRun() {
        return call.read(Freshness.LINEARIZABLE, view -> view.broker(id)).thenCompose(found -> {
            GroupMembers members = control.members();
            if (members.find(id).isEmpty()) {
                return found.value().isEmpty()
                        ? CompletableFuture.failedFuture(BrokerGrpc.notFound(id))
                        : answer(members);
            }
            return quorum.checkWithout(id, found.applied().index()).thenCompose(checked -> answer(members.without(id)));
        });
    }

    public CompletionStage<RemoveBrokerResponse> run() {
        return call.read(Freshness.LINEARIZABLE, view -> view.broker(id)).thenCompose(this::goOn);
    }

    private CompletionStage<RemoveBrokerResponse> goOn(ReadResult<Optional<BrokerProfile>> found) {
        Optional<BrokerProfile> known = found.value();
        if (control.members().find(id).isEmpty()) {
            return known.isEmpty() ? CompletableFuture.failedFuture(BrokerGrpc.notFound(id)) : forget(known);
        }
        boolean hasRecordedLead = known.flatMap(BrokerProfile::lead).isPresent();
        boolean leads = control.self().equals(id);
        if (hasRecordedLead && !leads && !call.deadline().isOver()) {
            // The removed broker has transferred the leadership, and this broker has not recorded yet that it leads.
            return RetryDelays.shortly().thenCompose(waited -> run());
        }
        return quorum.checkWithout(id, found.applied().index())
                .thenCompose(checked -> leads ? handOver() : control.remove(id).thenCompose(gone -> forgetLatest()));
    }

    /** A broker that was added just now may have registered itself while it was being removed. */
    private CompletionStage<RemoveBrokerResponse> forgetLatest() {
        return call.read(Freshness.LINEARIZABLE, view -> view.broker(id)).thenCompose(found -> forget(found.value()));
    }

    private CompletionStage<RemoveBrokerResponse> forget(Optional<BrokerProfile> known) {
        return known.filter(BrokerProfile::isMember).isPresent()
                ? call.submit(new RemoveBroker(id))
                        .thenApply(Call::accepted)
                        .thenCompose(forgotten -> answer(control.members()))
                : answer(control.members());
    }

    private CompletionStage<RemoveBrokerResponse> answer(GroupMembers members) {
        return call.read(Freshness.STALE, this::gatewayWarnings)
                .thenApply(found -> RemoveBrokerResponse.newBuilder()
                        .setHeader(call.header(found))
                        .addAllWarnings(BrokerAddition.warnings(members))
                        .addAllWarnings(found.value())
                        .build());
    }

    private List<String> gatewayWarnings(BrokerView view) {
        String name = GatewayId.nameBeside(id.value());
        boolean isListed = view.gateways().find(new GatewayId(name)).isPresent();
        return isListed && new RemovedMachines(view, view.now()).revokesGateway(name)
                ? List.of("removing broker " + id + " revokes the certificate of " + name + ", which then serves"
                        + " nobody; run 'usher gateway remove " + name + "' once it is down, or keep it with 'usher"
                        + " gateway join' and a token from 'usher token create gateway'")
                : List.of();
    }

    /** The leadership goes to any broker that can take over; the request then goes to the new primary. */
    private CompletionStage<RemoveBrokerResponse> handOver() {
        List<BrokerId> others = control.members().voters().stream()
                .map(Peer::id)
                .filter(other -> !other.equals(id))
                .toList();
        return tryNext(others.iterator(), Optional.empty());
    }

    private CompletionStage<RemoveBrokerResponse> tryNext(
            Iterator<BrokerId> others, Optional<GroupChangeException> last) {
        if (!others.hasNext()) {
            return CompletableFuture.failedFuture(last.orElseGet(() ->
                    new GroupChangeException("broker " + id + " is the primary, and no other broker can take over")));
        }
        BrokerId next = others.next();
        try {
            control.checkHandOver(next);
        } catch (GroupChangeException e) {
            return tryNext(others, Optional.of(e));
        }
        return control.handOver(next)
                .thenApply(done -> Optional.<GroupChangeException>empty())
                .exceptionally(BrokerRemoval::refused)
                .thenCompose(refused -> refused.isPresent() && control.leading()
                        ? tryNext(others, refused)
                        : CompletableFuture.failedFuture(new ReplicationException(
                                Meaning.NO_PRIMARY, "this broker was the primary and has transferred leadership")));
    }

    private static Optional<GroupChangeException> refused(Throwable failure) {
        if (CallFailures.unwrap(failure) instanceof GroupChangeException refused) {
            return Optional.of(refused);
        }
        throw new CompletionException(failure);
    }
}
