package io.usher.it.bench;

import io.grpc.MethodDescriptor;
import java.util.List;

/** A replicated system whose every member takes writes. Thread-safe. */
public interface ProbeTarget {

    /** One write, which may be sent several times. */
    record Write<Q, A>(MethodDescriptor<Q, A> method, Q request) {}

    /** Returns host:port of each member. */
    List<String> addresses();

    /** Returns a write that differs from all earlier ones. */
    Write<?, ?> nextWrite();

    /** Waits until there is a leader, and every member is up to date. */
    void awaitAllCaughtUp();
}
