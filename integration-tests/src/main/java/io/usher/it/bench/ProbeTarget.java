package io.usher.it.bench;

import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import java.util.List;

/** A replicated system whose every member takes writes. Thread-safe. */
public interface ProbeTarget {

    /** One write, which may be sent several times. */
    record Write<Q, A>(MethodDescriptor<Q, A> method, Q request) {}

    /** Opens such a connection. */
    static ManagedChannel channel(String address, ChannelCredentials credentials) {
        return NettyChannelBuilder.forTarget(address, credentials)
                .directExecutor()
                .disableRetry()
                .build();
    }

    /** Returns host:port of each member. */
    List<String> addresses();

    /** Returns a new connection to a member, whose calls are answered on the network's threads. */
    ManagedChannel connect(String address);

    /** Returns a write that differs from all earlier ones. */
    Write<?, ?> nextWrite();

    /** Waits until there is a leader, and every member is up to date. */
    void awaitAllCaughtUp();
}
