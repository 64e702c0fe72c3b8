package io.usher.node.cli.verb;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/**
 * A command that shows all objects of a kind, up to {@code --limit}. A list with filters builds its own request and
 * passes it to a {@link PageReader}.
 */
public abstract class ListCommand extends ReadCommand {
    @Mixin
    private PageReader pages;

    /**
     * What is read, and how it is shown.
     *
     * @param objects takes the objects out of the response
     */
    public record Listing<Q extends Message, A extends Message, T>(
            MethodDescriptor<Q, A> method, Function<A, List<T>> objects, TableLayout<T> layout) {}

    /** What this command shows. */
    protected abstract Listing<?, ?, ?> listing();

    @Override
    protected final ExitCode run(BrokerClient broker, Printer printer) {
        show(listing(), broker, printer);
        return ExitCode.DONE;
    }

    private <Q extends Message, A extends Message, T> void show(
            Listing<Q, A, T> listing, BrokerClient broker, Printer printer) {
        Q request = new StandardRequest<>(listing.method())
                .consistency(consistency())
                .build();
        A response = pages.read(broker, listing.method(), request);
        printer.list(response, listing.objects().apply(response), listing.layout());
    }
}
