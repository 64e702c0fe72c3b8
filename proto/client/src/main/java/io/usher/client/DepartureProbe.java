package io.usher.client;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;

/**
 * Detects whether a request may have been sent. One that was never sent was certainly not executed. For one call;
 * thread-safe.
 */
final class DepartureProbe extends ClientStreamTracer.Factory {
    private volatile boolean departed;

    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void streamCreated(Attributes transport, Metadata sentHeaders) {
                departed = true;
            }
        };
    }

    void depart() {
        departed = true;
    }

    boolean departed() {
        return departed;
    }
}
