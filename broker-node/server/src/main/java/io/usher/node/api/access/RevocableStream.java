package io.usher.node.api.access;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Ends a stream when its caller loses the permission for the call: with every message, in either direction, it checks
 * whether the role table has changed since the caller was admitted, and whether the certificate or token is still
 * valid. Drops messages after the end. Thread-safe.
 */
final class RevocableStream<Q, R> extends SimpleForwardingServerCall<Q, R> {

    private final Supplier<RoleTable> table;
    private final BooleanSupplier hasExpired;
    private final Runnable check;
    private RoleTable checked;
    private boolean ended;

    /**
     * Creates a stream whose caller has just been admitted.
     *
     * @param table returns the current role table
     * @param checked the table by which the caller was admitted
     * @param hasExpired whether the caller's certificate or token is no longer valid; called with every message
     * @param check throws an {@link ApiException} when the caller may not make the call any more
     */
    RevocableStream(
            ServerCall<Q, R> call,
            Supplier<RoleTable> table,
            RoleTable checked,
            BooleanSupplier hasExpired,
            Runnable check) {
        super(call);
        this.table = table;
        this.checked = checked;
        this.hasExpired = hasExpired;
        this.check = check;
    }

    /** Passes messages of the caller to a handler only until the stream ends. */
    ServerCall.Listener<Q> guard(ServerCall.Listener<Q> handler) {
        return new SimpleForwardingServerCallListener<>(handler) {
            @Override
            public void onMessage(Q message) {
                if (goesOn()) {
                    super.onMessage(message);
                }
            }
        };
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
        if (goesOn()) {
            super.sendHeaders(headers);
        }
    }

    @Override
    public synchronized void sendMessage(R message) {
        if (goesOn()) {
            super.sendMessage(message);
        }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
        if (!ended) {
            ended = true;
            super.close(status, trailers);
        }
    }

    /** To its handler, an ended stream looks as if the caller had cancelled it. */
    @Override
    public synchronized boolean isCancelled() {
        return ended || super.isCancelled();
    }

    /** Compared by reference: every change creates another table, and a table is never changed. */
    @SuppressWarnings("ReferenceEquality")
    private synchronized boolean goesOn() {
        RoleTable present = table.get();
        if (!ended && (present != checked || hasExpired.getAsBoolean())) {
            try {
                check.run();
                checked = present;
            } catch (ApiException e) {
                StatusMapping.close(this, StatusMapping.toStatus(e));
            }
        }
        return !ended;
    }
}
