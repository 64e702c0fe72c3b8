package io.usher.it.cluster;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.usher.it.client.UsherClient;
import io.usher.proto.v1.AddBrokerRequest;
import io.usher.proto.v1.AddBrokerResponse;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.RemoveBrokerRequest;
import io.usher.proto.v1.RemoveBrokerResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** Adds brokers to a running site and removes them. A call names the broker that is asked. */
public final class Membership {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final UsherClient client;

    Membership(UsherClient client) {
        this.client = client;
    }

    /**
     * Gives a waiting broker a vote. Repeats the call until the broker has caught up.
     *
     * @throws io.grpc.StatusRuntimeException when it is refused
     */
    public AddBrokerResponse add(ServerProcess asked, ServerProcess joiner) {
        AddBrokerRequest request = addition(joiner);
        return Waiting.forValue(
                "a vote of " + joiner,
                LIMIT,
                () -> Optional.of(once(asked, BrokerServiceGrpc.getAddBrokerMethod(), request))
                        .filter(response -> response.getState() == AddBrokerResponse.State.STATE_VOTING));
    }

    /**
     * Removes a broker.
     *
     * @throws io.grpc.StatusRuntimeException when it is refused
     */
    public RemoveBrokerResponse remove(ServerProcess asked, ServerProcess broker) {
        return once(asked, BrokerServiceGrpc.getRemoveBrokerMethod(), removal(broker));
    }

    /** Returns the request for an addition. */
    public static AddBrokerRequest addition(ServerProcess joiner) {
        return AddBrokerRequest.newBuilder()
                .setBrokerId(joiner.id())
                .setRequestId(UUID.randomUUID().toString())
                .build();
    }

    /** Returns the request for a removal. */
    public static RemoveBrokerRequest removal(ServerProcess broker) {
        return RemoveBrokerRequest.newBuilder()
                .setName("brokers/" + broker.id())
                .setRequestId(UUID.randomUUID().toString())
                .build();
    }

    private <Q extends Message, A extends Message> A once(
            ServerProcess asked, MethodDescriptor<Q, A> method, Q request) {
        return client.once(asked.id(), method, request, LIMIT.toNanos());
    }
}
