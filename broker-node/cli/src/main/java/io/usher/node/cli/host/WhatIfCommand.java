package io.usher.node.cli.host;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientOptions;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.UserConverter;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.ForecastText;
import io.usher.node.cli.output.table.WeekText;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.BalancingMethod;
import io.usher.proto.v1.ForecastRequest;
import io.usher.proto.v1.ForecastResponse;
import io.usher.proto.v1.ForecastWeekRequest;
import io.usher.proto.v1.ForecastWeekResponse;
import io.usher.proto.v1.LogonControl;
import io.usher.proto.v1.Supposition;
import io.usher.proto.v1.WhatIfServiceGrpc;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Shows what would happen. */
@Command(
        name = "what-if",
        description = {
            "Simulate changes and logons on a copy of the site. Nothing is changed.",
            "The order is: method changes, drained hosts, disabled hosts, lost hosts, logons. No time passes in the"
                    + " simulation, and hosts report no new load. --week is a simulation of its own."
        },
        footer = {
            "  usher what-if --user alice --resource desktop",
            "  usher what-if --lose h1,h2 --users-return",
            "  usher what-if --drain h1 --resource desktop --logons 500",
            "  usher what-if --method office=depth-first --resource desktop --logons 500",
            "  usher what-if --week office --users 400"
        })
public final class WhatIfCommand extends ReadCommand {

    /** A week in a large pool takes far longer than other calls. */
    private static final Duration WEEK_TIMEOUT = Duration.ofMinutes(5);

    @Option(
            names = "--method",
            paramLabel = "POOL=METHOD",
            converter = {NameConverter.Pool.class, WordConverter.Method.class},
            description = "Assume that the pool uses this method.")
    private Map<String, BalancingMethod> methods = Map.of();

    @Option(
            names = "--drain",
            paramLabel = "HOST,...",
            split = ",",
            hideParamSyntax = true,
            converter = NameConverter.Host.class,
            description = "Assume that these hosts accept reconnects only.")
    private List<String> drained = List.of();

    @Option(
            names = "--disable",
            paramLabel = "HOST,...",
            split = ",",
            hideParamSyntax = true,
            converter = NameConverter.Host.class,
            description = "Assume that these hosts refuse all logons.")
    private List<String> disabled = List.of();

    @Option(
            names = "--lose",
            paramLabel = "HOST,...",
            split = ",",
            hideParamSyntax = true,
            converter = NameConverter.Host.class,
            description = "Assume that these hosts are lost.")
    private List<String> lost = List.of();

    @Option(
            names = "--users-return",
            description = "Assume that users whose sessions are lost log on again. Their groups are not known.")
    private boolean usersReturn;

    @Option(
            names = "--resource",
            paramLabel = "RESOURCE",
            converter = NameConverter.Resource.class,
            description = "Assume that a user logs on to this resource.")
    private Optional<String> resource = Optional.empty();

    @Option(
            names = "--user",
            paramLabel = "USER",
            converter = UserConverter.class,
            description = "The user who logs on. Default: a user without a session.")
    private Optional<String> user = Optional.empty();

    @Option(
            names = "--logons",
            paramLabel = "NUMBER",
            description = "Number of users who log on one after the other, up to 100000: USER-1, USER-2 and so on.")
    private Optional<Integer> logons = Optional.empty();

    @Mixin
    private ClientOptions client;

    @Mixin
    private WeekOptions week;

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        Optional<ForecastWeekRequest.Builder> weekRequest = week.request(spec().commandLine());
        if (weekRequest.isPresent()) {
            return simulateWeek(weekRequest.get().setConsistency(consistency()).build(), broker, printer);
        }
        ForecastResponse response = broker.call(WhatIfServiceGrpc.getForecastMethod(), request());
        if (printer.isForPeople()) {
            ForecastText.print(response, printer);
        } else {
            printer.message(response);
        }
        return ExitCode.DONE;
    }

    private ExitCode simulateWeek(ForecastWeekRequest request, BrokerClient broker, Printer printer) {
        if (resource.isPresent()
                || !methods.isEmpty()
                || !Stream.of(drained, disabled, lost).allMatch(List::isEmpty)) {
            throw new ParameterException(
                    spec().commandLine(), "--week cannot be combined with other changes or logons");
        }
        Duration timeout = Collections.max(List.of(connection().timeout(), WEEK_TIMEOUT));
        ForecastWeekResponse response = broker.call(WhatIfServiceGrpc.getForecastWeekMethod(), request, timeout);
        if (printer.isForPeople()) {
            WeekText.print(response, printer);
        } else {
            printer.message(response);
        }
        return ExitCode.DONE;
    }

    private ForecastRequest request() {
        ForecastRequest.Builder request =
                ForecastRequest.newBuilder().setUsersReturn(usersReturn).setConsistency(consistency());
        methods.forEach((pool, method) -> request.addSuppositions(Supposition.newBuilder()
                .setMethodChange(
                        Supposition.MethodChange.newBuilder().setPool(pool).setMethod(method))));
        drained.forEach(host -> request.addSuppositions(control(host, LogonControl.LOGON_CONTROL_DRAIN)));
        disabled.forEach(host -> request.addSuppositions(control(host, LogonControl.LOGON_CONTROL_DISABLED)));
        lost.forEach(host -> request.addSuppositions(Supposition.newBuilder().setLostHost(host)));
        if (resource.isPresent()) {
            request.setLogon(logon(resource.get())).setLogonCount(logons.orElse(1));
        } else if (user.isPresent() || logons.isPresent()) {
            throw new ParameterException(
                    spec().commandLine(), "--user and --logons need --resource RESOURCE, the resource to log on to");
        } else if (request.getSuppositionsCount() == 0) {
            throw new ParameterException(
                    spec().commandLine(),
                    "nothing to simulate; give at least one change, or a --resource to log on to");
        }
        return request.build();
    }

    private static Supposition control(String host, LogonControl control) {
        return Supposition.newBuilder()
                .setLogonControlChange(Supposition.LogonControlChange.newBuilder()
                        .setHost(host)
                        .setLogonControl(control))
                .build();
    }

    private AssignSessionRequest logon(String name) {
        return AssignSessionRequest.newBuilder()
                .setUser(user.orElse("what-if"))
                .setResource(name)
                .addAllGroups(client.groups())
                .setClientName(client.name())
                .setClientAddress(client.address())
                .setClientOs(client.operatingSystem())
                .setGateway(client.gateway())
                .build();
    }
}
