package io.usher.node.api.agent;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Answer.HostAnswer;
import io.usher.core.command.Answer.InventoryTaken;
import io.usher.core.command.Answer.Redeemed;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.Reply;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.security.Role;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.NewHostCheck;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.mapping.AgentMapping;
import io.usher.node.api.mapping.MemoryMapping;
import io.usher.node.api.signin.ReportedDomain;
import io.usher.node.primary.PingAnswer;
import io.usher.node.primary.PingSchedule;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.ticket.HostKey;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.MessageCase;
import io.usher.proto.v1.ConnectResponse;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stream of one host's agent. Handles messages one after another; notifications of the broker may come in between.
 * An error ends the stream, and the agent connects again, here or to another broker. Only an error about a ticket is
 * sent as its answer, since a user is waiting.
 */
public final class AgentStream implements StreamObserver<ConnectRequest> {

    /** Agents leave a broker after three seconds of silence, so the error has to arrive earlier. */
    private static final Duration TIMEOUT = Duration.ofMillis(2_500);

    private static final Set<RefusalReason> MUST_REGISTER =
            EnumSet.of(RefusalReason.STALE_INCARNATION, RefusalReason.HOST_IS_LOST, RefusalReason.HOST_NOT_FOUND);
    private static final Set<Role> AGENTS = Set.of(Role.AGENT);
    private static final Logger LOG = LoggerFactory.getLogger(AgentStream.class);

    /** The registration for which the stream was opened. */
    private record Life(HostId host, HostIncarnation incarnation) {}

    /** @param command as the site's feature level allows it */
    private record Checked(RegisterHost command, Optional<Registered> inForce) {}

    private record Registered(Life life, ConnectResponse.Registered answer) {}

    private final ServerCallStreamObserver<ConnectResponse> agent;
    private final Calls calls;
    private final AgentGrpc.Collaborators agents;
    private final AgentTakeover takeover;
    private final Caller caller = Caller.current();
    private final OpenQuestions questions = new OpenQuestions(this::send);
    private final StreamInventories inventories;

    private volatile Optional<HostId> host = Optional.empty();
    private volatile Optional<Life> life = Optional.empty();

    private boolean ended;
    private boolean ordersSent;
    private boolean answered;

    public AgentStream(
            ServerCallStreamObserver<ConnectResponse> agent,
            Calls calls,
            AgentGrpc.Collaborators collaborators,
            AgentTakeover takeover) {
        this.agent = agent;
        this.calls = calls;
        this.agents = collaborators;
        this.takeover = takeover;
        this.inventories = new StreamInventories(collaborators.causes());
    }

    @Override
    public void onNext(ConnectRequest message) {
        CompletionStage<Void> handled;
        try {
            handled = handle(message);
        } catch (RuntimeException e) {
            fail(e);
            return;
        }
        handled.whenComplete((done, failure) -> {
            if (failure == null) {
                synchronized (this) {
                    answered = true;
                }
                proceed();
            } else {
                fail(failure);
            }
        });
    }

    /**
     * Requests the next message if the previous one has been answered and the agent reads its answers, which would
     * accumulate here otherwise. To be called whenever the agent is ready for more.
     */
    public void proceed() {
        synchronized (this) {
            if (!answered || !agent.isReady()) {
                return;
            }
            answered = false;
        }
        agent.request(1);
    }

    /** A silent connection would occupy the place of an agent. */
    public void endIfSilent() {
        if (host.isEmpty()) {
            fail(InvalidFieldsException.of("message", "must be register in the first message, found nothing"));
        }
    }

    @Override
    public void onError(Throwable thrown) {
        end();
    }

    @Override
    public void onCompleted() {
        synchronized (this) {
            if (!ended) {
                ended = true;
                agent.onCompleted();
            }
        }
        end();
    }

    /** Notifies the agent that orders are waiting for the host, once until the agent has asked for them. */
    void tellOrders() {
        synchronized (this) {
            if (ordersSent) {
                return;
            }
            ordersSent = true;
        }
        send(ConnectResponse.newBuilder()
                .setOrdersWaiting(ConnectResponse.OrdersWaiting.getDefaultInstance())
                .build());
    }

    /** Notifies the agent of a change that concerns all agents; an agent that has yet to register is notified then. */
    void tell(ConnectResponse news) {
        if (life.isPresent()) {
            send(news);
        }
    }

    public void fail(Throwable failure) {
        synchronized (this) {
            if (!ended) {
                ended = true;
                agent.onError(StatusMapping.toStatus(failure));
            }
        }
        end();
    }

    public void end() {
        synchronized (this) {
            ended = true;
        }
        host.ifPresent(id -> agents.notices().leave(id, this));
        questions.end();
    }

    OpenQuestions questions() {
        return questions;
    }

    private CompletionStage<Void> handle(ConnectRequest message) {
        questions.heard(message);
        if (message.getMessageCase() == MessageCase.REGISTER) {
            return register(message.getRegister());
        }
        if (host.isEmpty()) {
            throw InvalidFieldsException.of(
                    "message", "must be register in the first message, found " + message.getMessageCase());
        }
        if (life.isEmpty() || message.hasAnswer()) {
            // An answer needs no reply; the rest was sent before the agent received the request to register again.
            return CompletableFuture.completedFuture(null);
        }
        return switch (message.getMessageCase()) {
            case PING ->
                caller.hasAny(AGENTS)
                        ? ping(message.getPing(), life.get())
                        : pingOfGateway(message.getPing(), life.get());
            case REDEEM -> redeem(message.getRedeem(), life.get());
            case INVENTORY -> inventory(message.getInventory(), life.get());
            default ->
                throw InvalidFieldsException.of("message", "must be one that this broker knows, found another number");
        };
    }

    private CompletionStage<Void> register(ConnectRequest.Register register) {
        RegisterHost wanted = AgentMapping.toCommand(register);
        if (host.isPresent() && !host.get().equals(wanted.id())) {
            throw InvalidFieldsException.of(
                    "register.host_id",
                    "must be " + host.get() + ", the host that registered on this stream, found " + wanted.id());
        }
        host = Optional.of(wanted.id());
        inventories.forget();
        Call call = calls.open(TIMEOUT);
        // After a failover all agents register at once. Most registrations change nothing, and need no log entry.
        return call.read(Freshness.LINEARIZABLE, view -> check(MemoryMapping.allowed(wanted, view), view))
                .thenCompose(found -> found.value()
                        .inForce()
                        .<CompletionStage<Registered>>map(CompletableFuture::completedFuture)
                        .orElseGet(() -> commit(call, found.value().command())))
                .thenCompose(this::begin)
                .thenCompose(
                        begun -> ReportedDomain.adopt(call, register.getTraits().getAccountDomain()));
    }

    private Checked check(RegisterHost command, BrokerView view) {
        NewHostCheck.require(view, caller, command);
        // Nothing proves the claim, so an administrator must be able to find the host that makes it.
        command.memory()
                .filter(memory -> memory.revision() > view.applied().index())
                .ifPresent(memory -> LOG.warn(
                        "host {} has seen revision {}, which this site has not reached, so pools with a template pause;"
                                + " unless the brokers were rolled back, revoke that host's certificate",
                        command.id(),
                        memory.revision()));
        Optional<Host> unchanged = view.host(command.id()).filter(known -> command.isInForce(known, view.applied()));
        return new Checked(command, unchanged.map(known -> registered(known, view)));
    }

    private CompletionStage<Registered> commit(Call call, RegisterHost command) {
        // Checked separately from the other fields, since it takes time and an agent that registers again was checked
        // before.
        new FieldChecks().required("register.agent_instance", () -> HostKey.requireSafe(command.agentInstance()));
        return takeover.begin(call, command)
                .thenCompose(begun -> call.submit(command))
                .thenCompose(committed -> {
                    Host host = ((HostAnswer) Call.accepted(committed).reply()).host();
                    return call.read(Freshness.LINEARIZABLE, view -> registered(host, view))
                            .thenApply(ReadResult::value);
                });
    }

    private Registered registered(Host host, BrokerView view) {
        return new Registered(
                new Life(host.id(), host.incarnation()), AgentMapping.registered(host, view, agents.schedule()));
    }

    private CompletionStage<Void> begin(Registered registered) {
        Life begun = registered.life();
        life = Optional.of(begun);
        synchronized (this) {
            // Only now: an agent that is refused must not receive messages for the host's own agent.
            if (!ended) {
                agents.notices().join(begun.host(), this);
            }
        }
        send(ConnectResponse.newBuilder().setRegistered(registered.answer()).build());
        questions.begin(registered.answer());
        LOG.info("host {} registered, incarnation={}", begun.host(), begun.incarnation());
        return tellNewsSince(registered.answer());
    }

    /** Sends the changes made after the answer was read and before the stream joined those that are notified. */
    private CompletionStage<Void> tellNewsSince(ConnectResponse.Registered answer) {
        return calls.open(TIMEOUT)
                .read(Freshness.STALE, view -> AgentUpdates.since(answer, view))
                .thenAccept(news -> news.value().forEach(this::send));
    }

    /** A gateway loses its lease once the host is no longer agentless. */
    private CompletionStage<Void> pingOfGateway(ConnectRequest.Ping ping, Life speaker) {
        return calls.open(TIMEOUT)
                .read(Freshness.STALE, view -> {
                    NewHostCheck.requireAgentOf(view, caller, speaker.host());
                    return speaker;
                })
                .thenCompose(allowed -> ping(ping, speaker));
    }

    private CompletionStage<Void> ping(ConnectRequest.Ping ping, Life speaker) {
        return agents.pings()
                .ping(
                        AgentMapping.toPing(ping, speaker.host(), speaker.incarnation()),
                        calls.open(TIMEOUT).deadline())
                .thenAccept(answer -> {
                    if (answer instanceof PingAnswer.Renewed renewed) {
                        Optional<Duration> probeInterval =
                                PingSchedule.probeInterval(agents.notices().agentCount());
                        send(ConnectResponse.newBuilder()
                                .setLeaseRenewed(AgentMapping.toProto(renewed, ping.getSequence(), probeInterval))
                                .build());
                    } else if (answer instanceof PingAnswer.RegisterAgain again) {
                        haveRegister(Refusal.of(again.reason(), "host", speaker.host()));
                    }
                });
    }

    private CompletionStage<Void> redeem(ConnectRequest.Redeem redeem, Life speaker) {
        Call call = calls.open(TIMEOUT);
        return call.submit(
                        AgentMapping.toCommand(redeem, speaker.host(), speaker.incarnation()),
                        AgentMapping.requestId(redeem))
                .thenCompose(committed -> answer(call, redeem.getEpoch(), committed.reply(), speaker.host()))
                .exceptionally(failure -> {
                    send(RedeemResults.refusal(failure, redeem.getEpoch()));
                    return null;
                });
    }

    private CompletionStage<Void> answer(Call call, long epoch, Reply reply, HostId speaker) {
        if (reply instanceof Redeemed redeemed) {
            return RedeemResults.admitted(call, epoch, redeemed, speaker, agents.causes())
                    .thenAccept(result -> send(
                            ConnectResponse.newBuilder().setRedeemResult(result).build()));
        }
        if (reply instanceof Refusal refusal) {
            send(RedeemResults.refusal(ApiException.of(refusal), epoch));
            haveRegisterIfDue(refusal);
        }
        return CompletableFuture.completedFuture(null);
    }

    private CompletionStage<Void> inventory(ConnectRequest.Inventory inventory, Life speaker) {
        synchronized (this) {
            // Orders that are given from here on may be missing in this inventory.
            ordersSent = false;
        }
        Call call = calls.open(TIMEOUT);
        return inventories
                .take(call, inventory, speaker.host(), speaker.incarnation())
                .thenCompose(reply -> call.read(Freshness.STALE, view -> AgentMapping.standing(speaker.host(), view))
                        .thenAccept(standing -> {
                            if (reply instanceof InventoryTaken taken) {
                                var answer = AgentMapping.toProto(taken, inventory.getEpoch()).toBuilder();
                                send(ConnectResponse.newBuilder()
                                        .setInventoryTaken(answer.mergeFrom(standing.value()))
                                        .build());
                            } else if (reply instanceof Refusal refusal && !haveRegisterIfDue(refusal)) {
                                throw ApiException.of(refusal);
                            }
                        }));
    }

    private boolean haveRegisterIfDue(Refusal refusal) {
        if (!MUST_REGISTER.contains(refusal.reason())) {
            return false;
        }
        haveRegister(refusal);
        return true;
    }

    private void haveRegister(Refusal refusal) {
        life = Optional.empty();
        StatusMapping.Explained explained = StatusMapping.explain(ApiException.of(refusal));
        send(ConnectResponse.newBuilder()
                .setRegisterAgain(ConnectResponse.RegisterAgain.newBuilder()
                        .setReason(explained.reason())
                        .setMessage(explained.message()))
                .build());
    }

    private synchronized void send(ConnectResponse message) {
        if (!ended) {
            agent.onNext(message);
        }
    }
}
