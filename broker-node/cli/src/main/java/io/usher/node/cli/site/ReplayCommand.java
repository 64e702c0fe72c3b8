package io.usher.node.cli.site;

import io.usher.client.CallFailedException;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FailureText;
import io.usher.node.cli.FileFailureText;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.ReplayText;
import io.usher.proto.v1.BalancingMethod;
import io.usher.proto.v1.GetPoolResponse;
import io.usher.proto.v1.ListPoolsResponse;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.ReplayRequest;
import io.usher.proto.v1.ReplayResponse;
import io.usher.proto.v1.ReplayServiceGrpc;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Replays a recorded part of the log. */
@Command(
        name = "replay",
        description = {
            "Replay a recorded part of the log, without changing anything, and show how other settings of pools"
                    + " would have decided.",
            "Each decision is evaluated on the history as it was. The settings come from a file as"
                    + " 'usher pool get -o json' or 'usher pool list -o json' writes it."
        },
        footer = {
            "  usher replay --from 4000",
            "  usher pool get office -o json > office.json    # then edit the method in it",
            "  usher replay --from 4000 --to 5000 --policy office.json"
        })
public final class ReplayCommand extends ClientCommand {

    @Option(names = "--from", paramLabel = "REVISION", required = true, description = "First revision to compare.")
    private long from;

    @Option(
            names = "--to",
            paramLabel = "REVISION",
            defaultValue = "0",
            description = "Last revision to compare. Default: the latest that the contacted broker has applied.")
    private long to;

    @Option(names = "--policy", paramLabel = "FILE", description = "JSON of the pools with the settings to try.")
    private Optional<Path> policy = Optional.empty();

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        ReplayResponse response = replay(broker);
        if (printer.isForPeople()) {
            ReplayText.print(response, printer);
        } else {
            printer.message(response);
        }
        return ExitCode.DONE;
    }

    private ReplayResponse replay(BrokerClient broker) {
        ReplayRequest request = ReplayRequest.newBuilder()
                .setFromRevision(from)
                .setToRevision(to)
                .addAllPools(policy.map(ReplayCommand::pools).orElse(List.of()))
                .build();
        try {
            return broker.call(ReplayServiceGrpc.getReplayMethod(), request);
        } catch (CallFailedException e) {
            if (!e.details().decisive().reason().equals(Optional.of("REVISION_COMPACTED"))) {
                throw e;
            }
            // The usual advice about it is for watches.
            throw new CommandFailedException(
                    ExitCode.of(e.details()),
                    "cannot replay",
                    FailureText.why(e.details()),
                    "start later with --from, or use --server for a broker with a longer log");
        }
    }

    private static List<Pool> pools(Path file) {
        try {
            MessageFile read = MessageFile.read(file);
            if (read.has("pool")) {
                GetPoolResponse.Builder one = GetPoolResponse.newBuilder();
                read.mergeInto(one);
                return List.of(one.getPool());
            }
            ListPoolsResponse.Builder several = ListPoolsResponse.newBuilder();
            read.mergeInto(several);
            if (several.getPoolsCount() > 0) {
                return several.getPoolsList();
            }
            throw unusable(file, "there is neither \"pool\" nor \"pools\" in it");
        } catch (FileSystemException e) {
            throw unusable(file, FileFailureText.of(e));
        } catch (IOException e) {
            throw unusable(
                    file,
                    FileFailureText.of(e) + " (methods are written there as in "
                            + BalancingMethod.BALANCING_METHOD_DEPTH_FIRST + ")");
        }
    }

    private static CommandFailedException unusable(Path file, String why) {
        return new CommandFailedException(
                ExitCode.USAGE, "cannot use " + file, why, "write it with 'usher pool get POOL -o json' and edit it");
    }
}
