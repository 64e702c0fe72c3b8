package io.usher.node.gateway.portal.http;

import com.google.protobuf.Message;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.usher.node.web.StreamedReply;

/** Passes a broker's stream on to a browser, as fast as the browser reads it. Thread-safe. */
public final class ForwardedStream<Q, R extends Message> extends ClientCall.Listener<R>
        implements StreamedReply.Source {

    private final ClientCall<Q, R> call;
    private final StreamedReply reply;

    public ForwardedStream(ClientCall<Q, R> call, StreamedReply reply) {
        this.call = call;
        this.reply = reply;
    }

    /** Has to be called on the request's event loop, which also cancels the call. */
    public void start(Q request) {
        call.start(this, new Metadata());
        call.sendMessage(request);
        call.halfClose();
        requestNext();
    }

    @Override
    public void onMessage(R message) {
        reply.send(message, this);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        reply.end(StatusProto.fromStatusAndTrailers(status, trailers));
    }

    @Override
    public void requestNext() {
        call.request(1);
    }

    @Override
    public void cancel() {
        call.cancel("the browser has disconnected", null);
    }
}
