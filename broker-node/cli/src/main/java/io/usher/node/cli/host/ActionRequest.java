package io.usher.node.cli.host;

import com.google.protobuf.util.Durations;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.ActionTable;
import io.usher.node.wire.Plural;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.ActionServiceGrpc;
import io.usher.proto.v1.ListActionsRequest;
import io.usher.proto.v1.ListActionsResponse;
import io.usher.proto.v1.RequestActionsRequest;
import io.usher.proto.v1.RequestActionsResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Asks for actions and shows them; how long each may take. */
public final class ActionRequest {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--give-up-after",
            paramLabel = "DURATION",
            converter = ConnectionOptions.DurationConverter.class,
            description = "Time after which an unanswered action times out, 5s to 1h. Default: 2m, 30m for a reboot.")
    private Optional<Duration> timeout = Optional.empty();

    /** Whether a time limit was given. */
    public boolean isTimed() {
        return timeout.isPresent();
    }

    public ExitCode send(BrokerClient broker, Printer printer, RequestActionsRequest.Builder request, Instant now) {
        timeout.map(Duration::toMillis).map(Durations::fromMillis).ifPresent(request::setTimeout);
        RequestActionsResponse asked = broker.call(ActionServiceGrpc.getRequestActionsMethod(), request.build());
        if (broker.settings().isDryRun()) {
            foretell(printer, asked);
            return tellWhatIsNotDone(printer, asked, "would be", request.getKind());
        }
        ListActionsResponse response = new PageReader()
                .read(
                        broker,
                        ActionServiceGrpc.getListActionsMethod(),
                        ListActionsRequest.newBuilder()
                                .setBatch(asked.getBatch())
                                .build());
        if (printer.isForPrograms()) {
            printer.message(asked, response.toBuilder().clearHeader().build());
        } else {
            printer.list(response, response.getActionsList(), ActionTable.at(now));
        }
        if ((printer.isForPeople() || printer.printsSummary()) && asked.getRequestedCount() > 0) {
            printer.summary(ChangeVerb.REQUEST, describe(request, asked.getRequestedCount()));
            tellOfSkipped(printer, asked);
            printer.line("see the results with 'usher action list --batch " + asked.getBatch() + "'");
        }
        return tellWhatIsNotDone(printer, asked, "was", request.getKind());
    }

    /** As in "a log-off for 3 sessions". */
    private static String describe(RequestActionsRequest.Builder request, int count) {
        return request.getKind() == Action.Kind.KIND_REBOOT
                ? "a reboot of host " + Wording.id(request.getHost())
                : "a " + Wording.word(request.getKind()) + " for " + Plural.of(count, "session");
    }

    /** There are no actions that could be listed. */
    private static void foretell(Printer printer, RequestActionsResponse asked) {
        int count = asked.getRequestedCount();
        if (printer.isForPrograms()) {
            printer.message(asked, ListActionsResponse.getDefaultInstance());
        } else if (printer.isForPeople() && count > 0) {
            printer.line(Plural.of(count, "action") + " would be requested");
            tellOfSkipped(printer, asked);
        }
    }

    private static void tellOfSkipped(Printer printer, RequestActionsResponse asked) {
        int count = asked.getSkippedCount();
        if (count > 0) {
            printer.line((count == 1 ? "1 other session matches" : count + " other sessions match") + ", but the"
                    + " action is not possible for "
                    + (count == 1 ? "it" : "them") + " at present");
        }
    }

    /** Actions beyond the limit must be requested again, so programs get this warning, too. */
    private ExitCode tellWhatIsNotDone(Printer printer, RequestActionsResponse asked, String verb, Action.Kind kind) {
        int left = asked.getLeftCount();
        if (left > 0) {
            warn("warning: not everything " + verb + " done: there is no room for " + left + " more actions; "
                    + advice(kind));
            return ExitCode.PARTLY_DONE;
        }
        if (kind == Action.Kind.KIND_REBOOT && asked.getRequestedCount() == 0) {
            warn("error: nothing " + verb
                    + " done: the host is lost or is already rebooting; see 'usher host"
                    + " list' and 'usher action list'");
            return ExitCode.CONFLICT;
        }
        if (!printer.isForPrograms() && asked.getRequestedCount() == 0) {
            warn(nothingDone(asked.getSkippedCount(), verb));
        }
        return ExitCode.DONE;
    }

    /**
     * A session that was logged off does not match again, but one that got a message does, and a user may reconnect.
     */
    private static String advice(Action.Kind kind) {
        return switch (kind) {
            case KIND_MESSAGE ->
                "another run sends the message to the same users again; a schedule reaches all users: see 'usher"
                        + " schedule create"
                        + " --help'";
            case KIND_DISCONNECT ->
                "another run also disconnects users who have reconnected; continue host by host with --host";
            default -> "run the command again for the rest";
        };
    }

    private static String nothingDone(int fitting, String verb) {
        return fitting == 0
                ? "No session matches: nothing " + verb + " done"
                : "Nothing " + verb + " done: " + fitting + (fitting == 1 ? " session matches" : " sessions match")
                        + ", but the action is not possible there at present; see 'usher session list'";
    }

    private void warn(String text) {
        spec.commandLine().getErr().println(text);
        spec.commandLine().getErr().flush();
    }
}
