package io.usher.node.cli.verb;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;

/** A command that deletes one object by its name, after a confirmation, and prints the name. */
public abstract class DeleteCommand extends DestructiveCommand {

    /**
     * What is deleted.
     *
     * @param name the resource name, as in pools/office
     * @param question asks for the confirmation
     * @param verb for the summary
     * @param noun what precedes the id in the summary, as in "pool"
     */
    public record Deletion(
            MethodDescriptor<? extends Message, ? extends Message> method,
            String name,
            String question,
            ChangeVerb verb,
            String noun) {}

    /** What this command deletes; called after the arguments are parsed. */
    protected abstract Deletion deletion();

    @Override
    protected final String question() {
        return deletion().question();
    }

    @Override
    protected final ExitCode change(BrokerClient broker, Printer printer) {
        Deletion deletion = deletion();
        printer.removed(call(broker, deletion.method(), deletion.name()), deletion.name());
        printer.summary(deletion.verb(), deletion.noun() + " " + Wording.id(deletion.name()));
        return ExitCode.DONE;
    }

    private static <Q extends Message> Message call(
            BrokerClient broker, MethodDescriptor<Q, ? extends Message> method, String name) {
        return broker.call(method, new StandardRequest<>(method).name(name).build());
    }
}
