package io.usher.node.cli.session;

import io.usher.client.WatchCall;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.AnswerFormat;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.QueueEntry;
import io.usher.proto.v1.QueueServiceGrpc;
import io.usher.proto.v1.WatchAssignmentRequest;
import io.usher.proto.v1.WatchAssignmentResponse;
import java.io.PrintWriter;
import java.util.List;

/** A client that waits in the queue: shows its position on the error output, and continues with another broker. */
final class QueueWait {

    private final BrokerClient broker;
    private final PrintWriter err;
    private final AssignSessionResponse.Builder end = AssignSessionResponse.newBuilder();
    private String shown = "";

    QueueWait(BrokerClient broker, PrintWriter err) {
        this.broker = broker;
        this.err = err;
    }

    /**
     * Waits.
     *
     * @param begin what was answered first
     * @throws io.usher.client.CallFailedException if the wait ends without an assignment
     */
    AssignSessionResponse endOf(AssignSessionResponse begin, List<AnswerFormat> formats) {
        tell(begin.getQueueEntry());
        WatchAssignmentRequest request = WatchAssignmentRequest.newBuilder()
                .setName(begin.getQueueEntry().getName())
                .addAllFormats(formats)
                .build();
        broker.follow(new WatchCall<WatchAssignmentRequest, WatchAssignmentResponse>(
                QueueServiceGrpc.getWatchAssignmentMethod(), revision -> request, 0, response -> -1, this::hear));
        if (!end.hasAssignment()) {
            throw new CommandFailedException(
                    ExitCode.OUTCOME_UNKNOWN,
                    "waited as " + Wording.id(request.getName()),
                    "the broker ended the watch without an assignment",
                    "run the command again to see whether there is a session");
        }
        return end.build();
    }

    private void hear(WatchAssignmentResponse response) {
        if (response.hasAssignment()) {
            end.setHeader(response.getHeader()).setAssignment(response.getAssignment());
        } else {
            tell(response.getQueueEntry());
        }
    }

    private void tell(QueueEntry entry) {
        String line =
                "Waiting as " + Wording.id(entry.getName()) + ", position " + entry.getPosition() + machine(entry);
        if (!line.equals(shown) && entry.getPosition() > 0) {
            shown = line;
            err.println(line);
            err.flush();
        }
    }

    private static String machine(QueueEntry entry) {
        if (!entry.getStartingHost().isEmpty()) {
            return "; host " + Wording.id(entry.getStartingHost())
                    + (entry.getCreating() ? " is being created" : " is starting");
        }
        return entry.getFailedHost().isEmpty()
                ? ""
                : "; the machine of host " + Wording.id(entry.getFailedHost()) + " has failed";
    }
}
