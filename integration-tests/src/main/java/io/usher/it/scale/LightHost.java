package io.usher.it.scale;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.usher.it.traffic.Farm;
import io.usher.node.ticket.HostKey;
import io.usher.proto.v1.AgentServiceGrpc;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.Load;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * A host that sends what an agent sends and does nothing else: ten thousand real agents would starve the brokers of
 * CPU. When a busy broker ends its stream, it opens another and repeats what was not answered. Thread-safe.
 */
final class LightHost implements StreamObserver<ConnectResponse> {

    private static final long MEMORY_BYTES = 64L << 30;
    private static final Set<Status.Code> BUSY = Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);
    private static final Set<String> UNDECIDED = Set.of("OUTCOME_UNKNOWN", "NO_PRIMARY");
    private static final int MAX_REPETITIONS = 10;

    /** One for all hosts, since making keys takes long. A broker does the same work for each host anyway. */
    private static final String KEY = HostKey.generate().instance();

    /** A message under way; it is made anew for another stream. */
    private record Sent(Supplier<ConnectRequest.Builder> message, CompletableFuture<Void> answer) {}

    private final String id;
    private final ManagedChannel channel;

    /** A broker answers the messages of a stream in order. */
    private final Deque<Sent> unanswered = new ArrayDeque<>();

    private final List<InventoryEntry> sessions = new ArrayList<>();
    private final CompletableFuture<Void> failed = new CompletableFuture<>();
    private StreamObserver<ConnectRequest> broker;
    private int repetitions;
    private long pings;
    private long epoch;
    private String ordersDone = "";

    LightHost(String id, ManagedChannel channel) {
        this.id = id;
        this.channel = channel;
        this.broker = AgentServiceGrpc.newStub(channel).connect(this);
    }

    CompletionStage<Void> register() {
        return send(this::registration);
    }

    private ConnectRequest.Builder registration() {
        return ConnectRequest.newBuilder()
                .setRegister(ConnectRequest.Register.newBuilder()
                        .setHostId(id)
                        .setPool("pools/" + Farm.POOL)
                        .setAgentInstance(KEY)
                        .setEndpoint(id + ".example:3389"));
    }

    /** The load differs from ping to ping, so that almost every one has to be committed. */
    CompletionStage<Void> ping() {
        return send(() -> ConnectRequest.newBuilder()
                .setPing(ConnectRequest.Ping.newBuilder()
                        .setSequence(++pings)
                        .setLoad(Load.newBuilder()
                                .setCpuPermille(ThreadLocalRandom.current().nextInt(100, 600))
                                .setMemoryUsedBytes(MEMORY_BYTES / 8 + sessions.size() * (1L << 20))
                                .setMemoryTotalBytes(MEMORY_BYTES)
                                .setProcessors(16))));
    }

    /** The user arrives, and the ticket is redeemed. */
    synchronized CompletionStage<Void> admit(String user, Assignment assignment) {
        sessions.add(InventoryEntry.newBuilder()
                .setKey("c" + ++epoch)
                .setSession(assignment.getSession())
                .setUser(user)
                .setState(InventoryEntry.State.STATE_ACTIVE)
                .build());
        ConnectRequest.Redeem redeem = ConnectRequest.Redeem.newBuilder()
                .setEpoch(epoch)
                .setSession(assignment.getSession())
                .setFence(assignment.getFence())
                .setRequestId(NewUsers.requestId())
                .build();
        return send(() -> ConnectRequest.newBuilder().setRedeem(redeem));
    }

    CompletionStage<Void> sendInventory() {
        return send(() -> ConnectRequest.newBuilder()
                .setInventory(ConnectRequest.Inventory.newBuilder()
                        .setEpoch(++epoch)
                        .setOrdersDone(ordersDone)
                        .addAllEntries(sessions)));
    }

    /** Sessions begin without an assignment, and the brokers adopt them. */
    synchronized CompletionStage<Void> addUnassigned(int count) {
        for (int i = 0; i < count; i++) {
            String key = "u" + sessions.size();
            sessions.add(InventoryEntry.newBuilder()
                    .setKey(key)
                    .setUser(key + "-" + id)
                    .setState(InventoryEntry.State.STATE_ACTIVE)
                    .build());
        }
        return sendInventory();
    }

    synchronized CompletionStage<Void> logOffEverybody() {
        sessions.clear();
        return sendInventory();
    }

    synchronized int sessions() {
        return sessions.size();
    }

    synchronized int repetitions() {
        return repetitions;
    }

    private synchronized CompletionStage<Void> send(Supplier<ConnectRequest.Builder> message) {
        if (failed.isDone()) {
            return failed;
        }
        Sent sent = new Sent(message, new CompletableFuture<>());
        unanswered.add(sent);
        broker.onNext(message.get().build());
        return sent.answer();
    }

    @Override
    public synchronized void onNext(ConnectResponse message) {
        if (UNDECIDED.contains(message.getRedeemResult().getRefusalReason()) && ++repetitions < MAX_REPETITIONS) {
            Sent again = unanswered.remove();
            unanswered.add(again);
            broker.onNext(again.message().get().build());
            return;
        }
        if (message.hasRegisterAgain()
                || !message.getRedeemResult().getRefusalReason().isEmpty()) {
            onError(new IllegalStateException("refused: " + message));
            return;
        }
        if (message.hasInventoryTaken()) {
            ordersDone = message.getInventoryTaken().getAsOf();
            name(message.getInventoryTaken());
        }
        switch (message.getMessageCase()) {
            case REGISTERED, LEASE_RENEWED, REDEEM_RESULT, INVENTORY_TAKEN ->
                unanswered.remove().answer().complete(null);
            default -> {
                // A host that checks no tickets can ignore site updates.
            }
        }
    }

    /** An agent names the sessions that the brokers have adopted from then on. */
    private void name(ConnectResponse.InventoryTaken taken) {
        Map<String, String> names = new HashMap<>();
        taken.getBindingsList().forEach(binding -> names.put(binding.getKey(), binding.getSession()));
        sessions.replaceAll(entry -> entry.getSession().isEmpty()
                ? entry.toBuilder()
                        .setSession(names.getOrDefault(entry.getKey(), ""))
                        .build()
                : entry);
    }

    @Override
    public synchronized void onError(Throwable cause) {
        if (BUSY.contains(Status.fromThrowable(cause).getCode())
                && !channel.isShutdown()
                && ++repetitions < MAX_REPETITIONS) {
            broker = AgentServiceGrpc.newStub(channel).connect(this);
            unanswered.addFirst(new Sent(this::registration, new CompletableFuture<>()));
            unanswered.forEach(sent -> broker.onNext(sent.message().get().build()));
            return;
        }
        Throwable failure = new IllegalStateException("the stream of host " + id + " ended: " + cause, cause);
        failed.completeExceptionally(failure);
        unanswered.forEach(sent -> sent.answer().completeExceptionally(failure));
    }

    @Override
    public void onCompleted() {
        onError(new IllegalStateException("completed by the broker"));
    }
}
