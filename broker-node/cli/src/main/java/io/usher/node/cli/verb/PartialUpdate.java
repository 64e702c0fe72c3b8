package io.usher.node.cli.verb;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.Fields;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A mixin for commands that change some fields of an object; with {@code --etag}, only if nobody else has. */
public final class PartialUpdate {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--etag", paramLabel = "ETAG", description = "Change the object only if it still has this etag.")
    private Optional<String> etag = Optional.empty();

    /**
     * Makes the update and returns the response.
     *
     * @param object has the name and the new values
     * @param fields those of its fields that options have set; none is a usage error
     */
    public <Q extends Message, A extends Message> A send(
            BrokerClient broker, MethodDescriptor<Q, A> method, Message.Builder object, Fields fields) {
        return broker.call(method, request(method, object, fields));
    }

    /** The same request, for a command that sends it itself. */
    public <Q extends Message> Q request(MethodDescriptor<Q, ?> method, Message.Builder object, Fields fields) {
        etag.ifPresent(given -> object.setField(StandardRequest.field(object, "etag"), given));
        return new StandardRequest<>(method)
                .update(object.build(), fields.mask(spec))
                .build();
    }
}
