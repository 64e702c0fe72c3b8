package io.usher.node.cli.session;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.UserConverter;
import io.usher.node.cli.output.AssignmentText;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.QueueTable;
import io.usher.node.cli.verb.DeleteCommand;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.ListQueueEntriesRequest;
import io.usher.proto.v1.ListQueueEntriesResponse;
import io.usher.proto.v1.QueueEntry;
import io.usher.proto.v1.QueueServiceGrpc;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs for the queue. */
@Command(
        name = "queue",
        mixinStandardHelpOptions = true,
        description = "Manage the queue of users who are waiting for a seat. 'usher assign --wait' adds one.")
@Subcommands({QueueCommand.ListAll.class, QueueCommand.WatchEntry.class, QueueCommand.Cancel.class})
public final class QueueCommand extends CommandGroup {

    /** Shows who waits. */
    @Command(
            name = "list",
            description = "Show the waiting users in order of arrival, with their positions.",
            footer = {"  usher queue list", "  usher queue list --pool office"})
    static final class ListAll extends ReadCommand {
        @Option(
                names = "--pool",
                paramLabel = "POOL",
                converter = NameConverter.Pool.class,
                description = "Only users waiting for a seat in this pool.")
        private Optional<String> pool = Optional.empty();

        @Option(
                names = "--resource",
                paramLabel = "RESOURCE",
                converter = NameConverter.Resource.class,
                description = "Only users waiting for this resource.")
        private Optional<String> resource = Optional.empty();

        @Option(
                names = "--user",
                paramLabel = "USER",
                converter = UserConverter.class,
                description = "Only entries of this user.")
        private Optional<String> user = Optional.empty();

        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListQueueEntriesResponse response = pages.read(
                    broker,
                    QueueServiceGrpc.getListQueueEntriesMethod(),
                    ListQueueEntriesRequest.newBuilder()
                            .setConsistency(consistency())
                            .setPool(pool.orElse(""))
                            .setResource(resource.orElse(""))
                            .setUser(user.orElse(""))
                            .build());
            printer.list(response, response.getQueueEntriesList(), QueueTable.at(now()));
            return ExitCode.DONE;
        }
    }

    /** Goes on waiting. */
    @Command(
            name = "watch",
            description = "Wait for an existing queue entry, and print its assignment.",
            footer = "  usher queue watch q-812-3")
    static final class WatchEntry extends ClientCommand {
        @Parameters(paramLabel = "ENTRY", converter = NameConverter.QueueEntry.class, description = "The queue entry.")
        private String name;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            AssignSessionResponse begun = AssignSessionResponse.newBuilder()
                    .setQueueEntry(QueueEntry.newBuilder().setName(name))
                    .build();
            QueueWait waiting = new QueueWait(broker, spec().commandLine().getErr());
            AssignmentText.print(waiting.endOf(begun, List.of()), printer, now());
            return ExitCode.DONE;
        }
    }

    /** Cancels a queue entry. */
    @Command(
            name = "cancel",
            description = "Cancel a queue entry. The waiting client is notified.",
            footer = "  usher queue cancel q-812-3 --yes")
    static final class Cancel extends DeleteCommand {
        @Parameters(paramLabel = "ENTRY", converter = NameConverter.QueueEntry.class, description = "The queue entry.")
        private String name;

        @Override
        protected Deletion deletion() {
            return new Deletion(
                    QueueServiceGrpc.getCancelQueueEntryMethod(),
                    name,
                    "Cancel " + name + "?",
                    ChangeVerb.CANCEL,
                    "queue entry");
        }
    }
}
