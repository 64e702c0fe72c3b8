package io.usher.node.cli.host;

import com.google.protobuf.Struct;
import com.google.protobuf.util.Structs;
import com.google.protobuf.util.Values;
import io.usher.client.CallFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Terminal;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.host.HostCheck.Finding;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Table;
import io.usher.node.config.Address;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.WindowsSection;
import io.usher.proto.v1.CheckHostRequest;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.GetSiteConfigRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostCheckResult.Step;
import io.usher.proto.v1.HostHealthServiceGrpc;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigSetting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Finds out why a host cannot be used. */
@Command(
        name = "check",
        description = {
            "Check whether logons work on a host. Exits with 8 if a step fails.",
            "An agent runs its health checks, and shows versions and whether sound, files and screen sharing work.",
            "For an agentless host, this machine goes through DNS, TCP, negotiation, TLS and NLA. Run it"
                    + " on a gateway's machine to see what the gateway sees."
        },
        footer = {
            "  usher host check h1",
            "  usher host check win1",
            "  usher host check win1 --user vera --domain corp.example"
        })
final class HostCheckCommand extends ReadCommand {

    private static final int MAX_PASSWORD_LENGTH = 255;
    private static final int MAX_INPUT_BYTES = 4_096;

    @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
    private String name;

    @Option(
            names = "--user",
            paramLabel = "USER",
            description = "Also check the password of NAME, DOMAIN\\NAME or NAME@DOMAIN, without a logon. The password"
                    + " is read from the terminal or from standard input.")
    private Optional<String> user = Optional.empty();

    @Option(
            names = "--domain",
            paramLabel = "DOMAIN",
            description = "Windows domain of the user. Default: the site's windows settings.")
    private Optional<String> domain = Optional.empty();

    @Option(
            names = "--netbios-name",
            paramLabel = "NAME",
            description = "NetBIOS name of that domain. Default: the first label of its DNS name.")
    private Optional<String> netbiosName = Optional.empty();

    @Option(
            names = "--domain-controller",
            paramLabel = "HOST",
            description = "Kerberos server of that domain; may be repeated. Default: those in its DNS SRV records.")
    private List<String> controllers = List.of();

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        WindowsDomain given = windowsDomain();
        GetHostRequest request = GetHostRequest.newBuilder()
                .setName(name)
                .setConsistency(consistency())
                .build();
        Host host = broker.call(HostServiceGrpc.getGetHostMethod(), request).getHost();
        String address = host.getAgentlessAddress();
        if (address.isEmpty()) {
            return checkByAgent(broker, printer);
        }
        WindowsDomain windows = user.isPresent() && domain.isEmpty() ? siteDomain(broker) : given;
        List<Finding> findings = new HostCheck(
                        Address.parse(address),
                        Optional.of(host.getTrust().getTrusted()).filter(identity -> host.hasTrust()),
                        user.map(typed -> new HostCheck.User(typed, password(typed), windows)))
                .run();
        List<Step> exporter = host.getState() == Host.State.STATE_UP ? exporterStatus(broker) : List.of();
        print(
                Stream.concat(findings.stream().map(HostCheckCommand::step), exporter.stream())
                        .toList(),
                printer);
        printRemedies(exporter);
        Finding last = findings.get(findings.size() - 1);
        last.advice().ifPresent(advice -> printNote(last.step().title() + " failed for " + address + "; " + advice));
        return last.advice().isEmpty() ? ExitCode.DONE : ExitCode.NO;
    }

    private ExitCode checkByAgent(BrokerClient broker, Printer printer) {
        if (user.isPresent()) {
            throw usage(name + " has an agent; --user applies only to agentless hosts");
        }
        List<Step> steps = askAgent(broker);
        print(steps, printer);
        printRemedies(steps);
        return steps.stream().anyMatch(step -> step.getResult() == Step.Result.RESULT_FAILED)
                ? ExitCode.NO
                : ExitCode.DONE;
    }

    /** Only the host's gateway has the settings for the exporter. Auditors may not ask it, but get the other steps. */
    private List<Step> exporterStatus(BrokerClient broker) {
        try {
            return askAgent(broker).stream()
                    .filter(step -> step.getName().equals("windows_exporter"))
                    .toList();
        } catch (CallFailedException e) {
            printNote("could not ask the host's gateway about windows_exporter: " + e.getMessage());
            return List.of();
        }
    }

    private List<Step> askAgent(BrokerClient broker) {
        return broker.call(
                        HostHealthServiceGrpc.getCheckHostMethod(),
                        CheckHostRequest.newBuilder().setName(name).build())
                .getResult()
                .getStepsList();
    }

    private void printRemedies(List<Step> steps) {
        steps.stream()
                .filter(step -> !step.getRemedy().isEmpty())
                .forEach(step -> printNote(
                        Cell.of(step.getName() + ": " + step.getRemedy()).text()));
    }

    private static Step step(Finding finding) {
        return Step.newBuilder()
                .setName(finding.step().title())
                .setResult(finding.advice().isEmpty() ? Step.Result.RESULT_OK : Step.Result.RESULT_FAILED)
                .setDetail(finding.detail())
                .setRemedy(finding.advice().orElse(""))
                .build();
    }

    private WindowsDomain siteDomain(BrokerClient broker) {
        GetSiteConfigRequest request =
                GetSiteConfigRequest.newBuilder().setConsistency(consistency()).build();
        var site = broker.call(SiteConfigServiceGrpc.getGetSiteConfigMethod(), request);
        return WindowsSection.domain(new ConfigValues(site.getConfig().getSectionsList().stream()
                .flatMap(section -> section.getSettingsList().stream())
                .collect(Collectors.toMap(SiteConfigSetting::getKey, SiteConfigSetting::getValuesList))));
    }

    private WindowsDomain windowsDomain() {
        if (user.isEmpty() && domain.isPresent()) {
            throw usage("--domain requires --user");
        }
        if (!domain.map(WindowsDomain::isName).orElse(true)) {
            throw usage("expected a domain, such as corp.example or CORP, after --domain");
        }
        if (!controllers.isEmpty() && !WindowsDomain.isDnsName(domain.orElse(""))) {
            throw usage("--domain-controller requires the domain's DNS name, such as corp.example, after --domain");
        }
        if (!controllers.stream().allMatch(WindowsDomain::isController)) {
            throw usage("expected a host name or an IP address after --domain-controller");
        }
        if (netbiosName.isPresent() && !WindowsDomain.isDnsName(domain.orElse(""))) {
            throw usage("--netbios-name requires the domain's DNS name, such as corp.example, after --domain");
        }
        if (!netbiosName.map(WindowsDomain::isNetbiosName).orElse(true)) {
            throw usage("expected a name of up to 15 characters, such as ACME, after --netbios-name");
        }
        return new WindowsDomain(domain.orElse(""), netbiosName.orElse(""), controllers);
    }

    private String password(String account) {
        Terminal terminal = surroundings().terminal();
        String password = terminal.isInteractive()
                ? terminal.asksForSecret("Password of " + account + ":").orElse("")
                : firstLineOfInput();
        if (password.isEmpty() || password.length() > MAX_PASSWORD_LENGTH) {
            throw usage("expected a password of 1 to " + MAX_PASSWORD_LENGTH + " characters on standard input");
        }
        return password;
    }

    private String firstLineOfInput() {
        try {
            return new String(System.in.readNBytes(MAX_INPUT_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            throw usage("cannot read standard input: " + e.getMessage());
        }
    }

    private void print(List<Step> steps, Printer printer) {
        if (printer.isForPrograms()) {
            printer.message(Structs.of(
                    "host",
                    Values.of(name),
                    "steps",
                    Values.of(
                            steps.stream().map(step -> Values.of(fields(step))).toList())));
        } else if (printer.isForNames()) {
            printer.line(name);
        } else {
            Table table = printer.table("STEP", "RESULT", "DETAIL");
            steps.forEach(step -> table.add(List.of(Cell.of(step.getName()), result(step), Cell.of(step.getDetail()))));
            printer.print(table);
        }
    }

    private static Cell result(Step step) {
        return switch (step.getResult()) {
            case RESULT_OK -> new Cell("ok", Cell.Tone.GOOD);
            case RESULT_FAILED -> new Cell("FAILED", Cell.Tone.BAD);
            default -> new Cell("warning", Cell.Tone.ATTENTION);
        };
    }

    private static Struct fields(Step step) {
        return Struct.newBuilder()
                .putFields("step", Values.of(step.getName()))
                .putFields("ok", Values.of(step.getResult() == Step.Result.RESULT_OK))
                .putFields("detail", Values.of(step.getDetail()))
                .putFields("advice", Values.of(step.getRemedy()))
                .build();
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec().commandLine(), message);
    }
}
