package io.usher.node.cli.session;

import com.google.protobuf.util.Durations;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientOptions;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.RepeatableCommand;
import io.usher.node.cli.output.AssignmentText;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.files.ShellWords;
import io.usher.proto.v1.AnswerFormat;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.SessionServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Asks for a session, as a user's client does. */
@Command(
        name = "assign",
        description = {
            "Request a session of a published resource: the user's existing session, or else a new one.",
            "Prints the address to connect to, and a single-use ticket for it."
        },
        footer = {
            "  usher assign --user alice desktop",
            "  usher assign --user alice --group staff,writers --client-os 'Windows 11' writer",
            "  usher assign --user alice desktop -o json | jq -r .assignment.endpoint",
            "  usher assign --user alice desktop --ticket-file ticket.txt",
            "  usher assign --user alice desktop --rdp desktop.rdp",
            "  usher assign --user alice desktop --wait 5m",
            "  usher assign --user alice desktop --prelaunch",
            "  usher assign --user alice writer --session s-41-0"
        })
public final class AssignCommand extends RepeatableCommand {
    @Parameters(paramLabel = "RESOURCE", converter = NameConverter.Resource.class, description = "The resource.")
    private String resource;

    @Option(names = "--user", paramLabel = "USER", required = true, description = "User of the session.")
    private String user = "";

    @Mixin
    private ClientOptions client;

    @Option(
            names = "--ticket-file",
            paramLabel = "FILE",
            description = "Write the ticket to this file, readable by its owner only, and omit it from the output.")
    private Optional<Path> ticketFile = Optional.empty();

    @Option(
            names = "--rdp",
            paramLabel = "FILE",
            description = {
                "Write an RDP file for Remote Desktop clients, readable by its owner only, and omit the ticket"
                        + " from the output; - prints only the RDP file."
            })
    private Optional<String> rdp = Optional.empty();

    @Option(
            names = "--load-balance-info",
            description = "Print only the routing token, for the 'loadbalanceinfo' setting of clients.")
    private boolean token;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = ConnectionOptions.DurationConverter.class,
            description = "Wait up to this time in the queue if no seat is free, 1s to 1h; the position is shown"
                    + " meanwhile.")
    private Optional<Duration> wait = Optional.empty();

    @Option(
            names = "--prelaunch",
            description = "Start the session before the user asks for it. It is held for a while, 10m by default, and"
                    + " the user's next launch uses it.")
    private boolean prelaunch;

    @Option(
            names = "--session",
            paramLabel = "SESSION",
            converter = NameConverter.Session.class,
            description = "Return to this session and bring the resource to the front. Starts nothing; fails if the"
                    + " session has ended or no longer runs the resource.")
    private Optional<String> session = Optional.empty();

    @Option(
            names = "--reconnect",
            description = "With --session: leave its windows as they are, even if the resource has been closed.")
    private boolean reconnect;

    @Override
    public OutputFormat defaultFormat() {
        return OutputFormat.TABLE;
    }

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        if (rdp.isPresent() && token) {
            throw new ParameterException(spec().commandLine(), "give either --rdp or --load-balance-info");
        }
        AssignSessionResponse response = broker.call(SessionServiceGrpc.getAssignSessionMethod(), request());
        if (response.hasQueueEntry()) {
            QueueWait waiting = new QueueWait(broker, spec().commandLine().getErr());
            response = waiting.endOf(response, formats());
        }
        if (ticketFile.isPresent()) {
            TicketFile.write(ticketFile.get(), response.getAssignment().getTicket());
        }
        if (rdp.isPresent()) {
            return writeRdp(response, printer, rdp.get());
        }
        if (token) {
            printer.line(response.getAssignment().getLoadBalanceInfo());
            return ExitCode.DONE;
        }
        print(ticketFile.isPresent() ? withoutTicket(response) : response, printer);
        return ExitCode.DONE;
    }

    private AssignSessionRequest request() {
        AssignSessionRequest.Builder request = AssignSessionRequest.newBuilder()
                .setUser(user)
                .setResource(resource)
                .addAllGroups(client.groups())
                .setClientName(client.name())
                .setClientAddress(client.address())
                .setClientOs(client.operatingSystem())
                .setGateway(client.gateway())
                .setPrelaunch(prelaunch)
                .setSession(session.orElse(""))
                .setReconnect(reconnect)
                .addAllFormats(formats());
        wait.map(Duration::toMillis).map(Durations::fromMillis).ifPresent(request::setMaxWait);
        return request.build();
    }

    private List<AnswerFormat> formats() {
        List<AnswerFormat> formats = new ArrayList<>();
        if (rdp.isPresent()) {
            formats.add(AnswerFormat.ANSWER_FORMAT_RDP_FILE);
        }
        if (token) {
            formats.add(AnswerFormat.ANSWER_FORMAT_LOAD_BALANCE_INFO);
        }
        return formats;
    }

    private ExitCode writeRdp(AssignSessionResponse response, Printer printer, String file) {
        String text = response.getAssignment().getRdpFile();
        if (file.equals("-")) {
            printer.raw(text);
            return ExitCode.DONE;
        }
        TicketFile.writeRdp(Path.of(file), text);
        if (printer.isForPeople()) {
            printer.print(AssignmentText.table(response.getAssignment(), printer.table(), now()));
            printer.line("");
            printer.line("Open " + file + " with a Remote Desktop client");
        } else {
            print(withoutTicket(response), printer);
        }
        return ExitCode.DONE;
    }

    private static AssignSessionResponse withoutTicket(AssignSessionResponse response) {
        AssignSessionResponse.Builder builder = response.toBuilder();
        builder.getAssignmentBuilder().clearTicket().clearRdpFile().clearLoadBalanceInfo();
        return builder.build();
    }

    private void print(AssignSessionResponse response, Printer printer) {
        Assignment assignment = response.getAssignment();
        if (printer.format() == OutputFormat.NAME) {
            printer.line(assignment.getSession());
        } else if (printer.isForPeople()) {
            printer.print(AssignmentText.table(assignment, printer.table(), now()));
            printer.line("");
            printer.line("Connect with");
            printer.line("  " + connectCommand(assignment));
        } else {
            printer.message(response);
        }
    }

    /**
     * The ticket travels as the routing token of RDP, which the agent's RDP listener reads before it connects a client.
     */
    private String connectCommand(Assignment assignment) {
        String token = ticketFile
                .map(file -> "\"/load-balance-info:$(cat " + ShellWords.quoted(file.toString()) + ")\"")
                .orElse("/load-balance-info:" + assignment.getTicket());
        return "xfreerdp /v:" + AssignmentText.target(assignment) + " /u:" + ShellWords.quoted(user) + " " + token;
    }
}
