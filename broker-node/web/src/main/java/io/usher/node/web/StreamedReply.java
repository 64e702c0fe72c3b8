package io.usher.node.web;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import com.google.rpc.Status;
import io.vertx.core.Context;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Consumer;

/**
 * Sends the messages of a stream as a JSON text sequence (RFC 7464), one at a time, so that a slow client slows the
 * source down and nothing piles up here. An error after the first message is the last text. Thread-safe.
 */
public final class StreamedReply {

    private static final String SEPARATOR = "\u001e";

    private final RoutingContext request;
    private final Context eventLoop;
    private final Consumer<Status> refuse;

    /** The call that produces the messages. Both methods may be called after it has ended. */
    public interface Source {

        /** The previous message is sent. */
        void requestNext();

        /** The client is gone. */
        void cancel();
    }

    /**
     * Has to be created on the request's event loop.
     *
     * @param refuse answers with an error that comes before any message
     */
    public StreamedReply(RoutingContext request, Consumer<Status> refuse) {
        this.request = request;
        this.eventLoop = request.vertx().getOrCreateContext();
        this.refuse = refuse;
    }

    /** Sends a message, and then asks the source for the next one. */
    public void send(Message message, Source source) {
        String text = SEPARATOR + MessageJson.print(message) + "\n";
        eventLoop.runOnContext(now -> {
            HttpServerResponse response = request.response();
            if (response.closed() || response.ended()) {
                source.cancel();
                return;
            }
            if (!response.headWritten()) {
                response.setChunked(true).putHeader("content-type", "application/json-seq");
            }
            response.write(text)
                    .onSuccess(sent -> {
                        ConnectionTimeouts.restart(request.request());
                        source.requestNext();
                    })
                    .onFailure(lost -> source.cancel());
        });
    }

    /** Ends the reply with the status of the call. */
    public void end(Status status) {
        eventLoop.runOnContext(now -> {
            HttpServerResponse response = request.response();
            if (response.closed()) {
                return;
            }
            if (status.getCode() == Code.OK_VALUE) {
                response.end();
            } else if (response.headWritten()) {
                response.end(SEPARATOR + ErrorText.of(status) + "\n");
            } else {
                refuse.accept(status);
            }
        });
    }
}
