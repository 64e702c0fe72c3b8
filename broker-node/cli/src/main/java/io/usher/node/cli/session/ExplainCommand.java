package io.usher.node.cli.session;

import io.usher.client.CallFailedException;
import io.usher.node.cli.Advice;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.UserConverter;
import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.HealthText;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.DecisionText;
import io.usher.node.cli.output.table.SessionTable;
import io.usher.proto.v1.Decision;
import io.usher.proto.v1.Decision.Verdict;
import io.usher.proto.v1.DecisionServiceGrpc;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.ExplainDecisionRequest;
import io.usher.proto.v1.ExplainDecisionResponse;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListDecisionsRequest;
import io.usher.proto.v1.ListDecisionsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Shows why an assignment went where it went. */
@Command(
        name = "explain",
        description = {
            "Show why a session runs on its host, or why a user was refused.",
            "Lists the hosts that were considered, with their verdicts and scores. The lowest SCORE wins; SESSIONS,"
                    + " MEMORY and CPU are its components."
        },
        footer = {"  usher explain s-41-0", "  usher explain 4711-0", "  usher explain --user alice"})
public final class ExplainCommand extends ReadCommand {
    private static final int PAGE = 1000;
    private static final Set<Verdict> OF_HEALTH = Set.of(Verdict.VERDICT_UNHEALTHY, Verdict.VERDICT_DEMOTED);

    /** What is to be explained. */
    static final class Subject {
        @Parameters(
                arity = "0..1",
                paramLabel = "SESSION|DECISION",
                converter = NameConverter.SessionOrDecision.class,
                description = "A session, for its latest assignment; or a decision, as named by an assignment, a"
                        + " refusal or 'usher decision list'.")
        private Optional<String> name = Optional.empty();

        @Option(
                names = "--user",
                paramLabel = "USER",
                converter = UserConverter.class,
                description = "The latest decision about this user.")
        private Optional<String> user = Optional.empty();
    }

    @ArgGroup(multiplicity = "1")
    private Subject subject = new Subject();

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        if (subject.name.isEmpty() && subject.user.isEmpty()) {
            throw new ParameterException(
                    spec().commandLine(),
                    "specify a session or a decision, or give --user for the latest decision about a user");
        }
        List<Decision> ofUser =
                subject.user.map(user -> decisionsAbout(broker, user)).orElse(List.of());
        String name = subject.name.orElseGet(() -> ofUser.get(ofUser.size() - 1).getName());
        ExplainDecisionResponse response = broker.call(
                DecisionServiceGrpc.getExplainDecisionMethod(),
                ExplainDecisionRequest.newBuilder()
                        .setName(name)
                        .setConsistency(consistency())
                        .build());
        if (printer.isForPeople()) {
            print(broker, printer, response.getDecision());
            printEarlierFailure(printer, ofUser);
        } else if (printer.format() == OutputFormat.NAME) {
            printer.line(response.getDecision().getName());
        } else {
            printer.message(response);
        }
        return ExitCode.DONE;
    }

    private void print(BrokerClient broker, Printer printer, Decision decision) {
        printer.line(DecisionText.sentence(decision));
        next(decision).ifPresent(advice -> printer.line("What to do: " + advice));
        printer.line("");
        DecisionText.print(decision, printer);
        printProblems(broker, printer, decision);
        String host = decision.getChosenHost();
        if (!host.isEmpty() && isEstimated(broker, host)) {
            printer.line("");
            printer.line(Wording.id(host) + " has no agent: its sessions are estimated from the connections through"
                    + " a gateway, and its load is unknown.");
        }
    }

    /** The user may have reconnected or opened something else since the failure that they call about. */
    private static void printEarlierFailure(Printer printer, List<Decision> decisions) {
        decisions.stream()
                .filter(Decision::hasLaunchFailure)
                .reduce((earlier, later) -> later)
                .filter(failed -> !failed.equals(decisions.get(decisions.size() - 1)))
                .ifPresent(failed -> {
                    printer.line("");
                    printer.line("Earlier, on " + Wording.id(failed.getChosenHost()) + ": "
                            + Cell.of(SessionTable.failure(failed.getLaunchFailure()))
                                    .text());
                });
    }

    /** A decision keeps only verdicts, so the causes are the present ones. */
    private void printProblems(BrokerClient broker, Printer printer, Decision decision) {
        List<Host> hosts = decision.getCandidatesList().stream()
                .filter(candidate -> OF_HEALTH.contains(candidate.getVerdict()))
                .flatMap(candidate -> host(broker, candidate.getHost()).stream())
                .toList();
        HealthText.printProblems(hosts, printer);
    }

    /** The memory of an agentless host is known exactly while its windows_exporter is read. */
    private boolean isEstimated(BrokerClient broker, String name) {
        return host(broker, name)
                .filter(host ->
                        !host.getAgentlessAddress().isEmpty() && host.getLoad().getMemoryTotalBytes() == 0)
                .isPresent();
    }

    private Optional<Host> host(BrokerClient broker, String host) {
        GetHostRequest request = GetHostRequest.newBuilder()
                .setName(host)
                .setConsistency(consistency())
                .build();
        try {
            return Optional.of(
                    broker.call(HostServiceGrpc.getGetHostMethod(), request).getHost());
        } catch (CallFailedException e) {
            // The remark only accompanies an answer: the host may be removed, or hidden from this caller.
            return Optional.empty();
        }
    }

    /** What to do for a user who got no session, or whose application did not start. */
    private static Optional<String> next(Decision decision) {
        if (decision.hasLaunchFailure()) {
            return Optional.of("the launch failed, see FAILED-LAUNCH; compare the command in 'usher resource get "
                    + Wording.id(decision.getResource()) + "' with what is installed on the host");
        }
        if (!decision.getChosenHost().isEmpty()) {
            return Optional.empty();
        }
        String resource = Wording.id(decision.getResource());
        return switch (decision.getRule()) {
            case RULE_REFUSED ->
                decision.getRefusalReason() == ErrorReason.ERROR_REASON_RESOURCE_IN_MAINTENANCE
                        ? Optional.of("wait until the maintenance is over, or end it: see 'usher resource get "
                                + resource + "'")
                        : Advice.about(decision.getRefusalReason().name().substring("ERROR_REASON_".length()));
            case RULE_ACCESS_DENIED ->
                Optional.of("compare RULES below with what the client sent; 'usher resource get " + resource
                        + " -o wide' shows all rules");
            case RULE_OVER_LIMIT -> Optional.of("end a session that counts toward the limit below, or raise the limit");
            case RULE_BOUND_HOST_UNAVAILABLE -> Advice.about("BOUND_HOST_UNAVAILABLE");
            case RULE_NO_SEAT -> Optional.of("add or enable a host; the table shows why each host was skipped");
            case RULE_QUEUED -> Optional.of("no action is needed: the user gets the next seat; see 'usher queue list'");
            default -> Optional.empty();
        };
    }

    /** At least one, in order of time. */
    private List<Decision> decisionsAbout(BrokerClient broker, String user) {
        ListDecisionsRequest.Builder request = ListDecisionsRequest.newBuilder()
                .setUser(user)
                .setPageSize(PAGE)
                .setConsistency(consistency());
        List<Decision> decisions = new ArrayList<>();
        do {
            ListDecisionsResponse page = broker.call(DecisionServiceGrpc.getListDecisionsMethod(), request.build());
            decisions.addAll(page.getDecisionsList());
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        if (decisions.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "cannot explain",
                    "no decision about user " + user + " is kept",
                    "see 'usher decision list', or ask 'usher what-if --user " + user + " --resource RESOURCE'");
        }
        return decisions;
    }
}
