package io.usher.node.cli.verb;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import java.util.function.Function;

/** A command that shows one object by its name. */
public abstract class GetCommand extends ReadCommand {

    /**
     * What is read, and how it is shown.
     *
     * @param name the resource name, as in pools/office
     * @param object takes the object out of the response
     */
    public record Lookup<Q extends Message, A extends Message, T>(
            MethodDescriptor<Q, A> method, String name, Function<A, T> object, TableLayout<T> layout) {}

    /** What this command shows; called after the arguments are parsed. */
    protected abstract Lookup<?, ?, ?> lookup();

    @Override
    protected final ExitCode run(BrokerClient broker, Printer printer) {
        show(lookup(), broker, printer);
        return ExitCode.DONE;
    }

    private <Q extends Message, A extends Message, T> void show(
            Lookup<Q, A, T> lookup, BrokerClient broker, Printer printer) {
        Q request = new StandardRequest<>(lookup.method())
                .name(lookup.name())
                .consistency(consistency())
                .build();
        A response = broker.call(lookup.method(), request);
        printer.one(response, lookup.object().apply(response), lookup.layout());
    }
}
