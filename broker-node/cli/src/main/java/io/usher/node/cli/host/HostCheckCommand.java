package io.usher.node.cli.host;

import com.google.protobuf.Struct;
import com.google.protobuf.util.Structs;
import com.google.protobuf.util.Values;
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
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.HostServiceGrpc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Finds out why an agentless host cannot be used. */
@Command(
        name = "check",
        description = {
            "Check the connection from this machine to an agentless host.",
            "Goes through DNS, TCP, negotiation, TLS and NLA, and exits with 8 at the first step that fails. Run it"
                    + " on a gateway's machine to see what the gateway sees."
        },
        footer = {"  usher host check win1", "  usher host check win1 --user vera --domain corp.example"})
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
            description = "Windows domain of the user, as in a gateway's windows.domain.")
    private Optional<String> domain = Optional.empty();

    @Option(
            names = "--domain-controller",
            paramLabel = "HOST",
            description = "Kerberos server of that domain; may be repeated. Default: those in its DNS SRV records.")
    private List<String> controllers = List.of();

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        WindowsDomain windows = windowsDomain();
        GetHostRequest request = GetHostRequest.newBuilder()
                .setName(name)
                .setConsistency(consistency())
                .build();
        String address = broker.call(HostServiceGrpc.getGetHostMethod(), request)
                .getHost()
                .getAgentlessAddress();
        if (address.isEmpty()) {
            throw usage(name + " has an agent, which admits no connection without a ticket; use 'usher host get'");
        }
        List<Finding> findings = new HostCheck(
                        Address.parse(address), user.map(typed -> new HostCheck.User(typed, password(typed), windows)))
                .run();
        print(findings, printer);
        Finding last = findings.get(findings.size() - 1);
        last.advice().ifPresent(advice -> printNote(last.step().title() + " failed for " + address + "; " + advice));
        return last.advice().isEmpty() ? ExitCode.DONE : ExitCode.NO;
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
        return new WindowsDomain(domain.orElse(""), controllers);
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

    private void print(List<Finding> findings, Printer printer) {
        if (printer.isForPrograms()) {
            printer.message(Structs.of(
                    "host",
                    Values.of(name),
                    "steps",
                    Values.of(findings.stream()
                            .map(finding -> Values.of(fields(finding)))
                            .toList())));
        } else if (printer.isForNames()) {
            printer.line(name);
        } else {
            Table table = printer.table("STEP", "RESULT", "DETAIL");
            findings.forEach(finding -> table.add(List.of(
                    Cell.of(finding.step().title()),
                    finding.advice().isEmpty() ? new Cell("ok", Cell.Tone.GOOD) : new Cell("FAILED", Cell.Tone.BAD),
                    Cell.of(finding.detail()))));
            printer.print(table);
        }
    }

    private static Struct fields(Finding finding) {
        return Struct.newBuilder()
                .putFields("step", Values.of(finding.step().title()))
                .putFields("ok", Values.of(finding.advice().isEmpty()))
                .putFields("detail", Values.of(finding.detail()))
                .putFields("advice", Values.of(finding.advice().orElse("")))
                .build();
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec().commandLine(), message);
    }
}
