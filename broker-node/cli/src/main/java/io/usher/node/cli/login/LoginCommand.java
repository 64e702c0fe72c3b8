package io.usher.node.cli.login;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.client.SavedLogin;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.TokenArgument;
import io.usher.node.cli.output.Printer;
import io.usher.node.config.Address;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.enrollment.EnrollmentClient;
import io.usher.node.enrollment.EnrollmentException;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.ListEndpointsRequest;
import io.usher.proto.v1.RoleServiceGrpc;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Saves the brokers' addresses, the CA and the user's certificate, so that later commands need no options. */
@Command(
        name = "login",
        description = {
            "Sign in to a site and save its brokers, its CA and your certificate for later commands.",
            "An administrator creates a token for you with 'usher token create user NAME'. If you already have a"
                    + " certificate, use --ca, --cert and --key instead.",
            "The files are kept in ~/.config/usher. Commands use the latest login, or that of --site. Options and"
                    + " USHER_ variables that specify other brokers take precedence."
        },
        footer = {
            "  usher login usher_AQQGYnJlbWVu...",
            "  usher login m1.example",
            "  usher login m1.example --ca ca.crt --cert alice.crt --key alice.key"
        })
public final class LoginCommand extends ClientCommand {

    private static final int DEFAULT_PORT = 7400;

    @Parameters(
            // A shell splits a token that a mail program has wrapped.
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "[TOKEN|BROKER]",
            description = "Your join token, - for standard input, or a broker's address to be prompted for the token.")
    private List<String> pieces = List.of();

    @Override
    protected boolean replacesLogin() {
        return true;
    }

    @Override
    protected ExitCode run(BrokerClient broker, Printer printer) {
        Optional<String> target = Optional.of(String.join(" ", pieces)).filter(text -> !pieces.isEmpty());
        boolean hasToken = target.filter(
                        text -> JoinTokenText.isToken(text) || text.equals(TokenArgument.STANDARD_INPUT))
                .isPresent();
        boolean hasProof = connection().credentials().isSecure()
                || connection().credentials().tokenFile().isPresent();
        List<Address> servers = hasToken ? List.of() : servers(target);
        try {
            if (hasToken) {
                printer.line(enroll(target.get()));
            } else if (hasProof || servers.stream().allMatch(Address::isLoopback)) {
                printer.line(keep(servers));
            } else {
                printer.line(enroll(ask()));
            }
        } catch (EnrollmentException e) {
            throw new CommandFailedException(
                    ExitCode.of(e.status().getCode()),
                    "you are not signed in",
                    String.valueOf(e.getMessage()),
                    "ask an administrator for a new token if this one has expired or was used");
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "cannot save the login",
                    FileFailureText.of(e),
                    "check the files and ~/.config/usher");
        }
        return ExitCode.DONE;
    }

    private List<Address> servers(Optional<String> target) {
        if (target.isEmpty()) {
            if (connection().servers().isEmpty()) {
                throw wrong("give the token that an administrator created for you, or a broker of the site");
            }
            return connection().servers();
        }
        String text = target.get();
        try {
            return List.of(
                    OptionTypes.isHost(text) && !text.contains(":")
                            ? new Address(text, DEFAULT_PORT)
                            : Address.parse(text));
        } catch (IllegalArgumentException e) {
            // Not repeated: it may be a token that has lost its beginning.
            throw wrong("expected a whole token, which begins with usher_, or a broker as host:port");
        }
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec().commandLine(), message);
    }

    private String ask() {
        return Optional.of(surroundings().terminal())
                .filter(terminal -> terminal.isInteractive())
                .flatMap(terminal -> terminal.asksForSecret("Your token, from 'usher token create user NAME':"))
                .orElseThrow(() -> wrong("a token is needed, and there is no terminal to ask for it; give the token"
                        + " itself, or a certificate with --ca, --cert and --key"));
    }

    /** Makes a key, and gets a certificate for it. */
    private String enroll(String text) throws IOException {
        JoinTokenText token;
        try {
            token = JoinTokenText.parse(TokenArgument.text(text, surroundings().terminal(), System.in));
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
        if (token.purpose() != Purpose.PURPOSE_USER) {
            throw wrong("expected a token for a person, found one for a " + token.purposeWord()
                    + "; use it with 'usher " + token.purposeWord() + " join'");
        }
        Path directory = SavedLogin.prepare(surroundings().environment(), Optional.of(token.site()));
        try {
            EnrollmentClient.Joined joined = new EnrollmentClient(token, directory)
                    .join(
                            new EnrollmentClient.JoinRequest("", List.of(), Optional.empty()),
                            connection().timeout());
            new SavedLogin(joined.brokers(), directory).use();
            return "signed in to site " + joined.site();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Copies the files that the options name, once they have proved to work. */
    private String keep(List<Address> servers) throws IOException {
        List<Address> known;
        String identity;
        try (BrokerClient broker =
                connectTo(new ConnectionOptions.Asked(servers, connection().site()))) {
            // A login with a mistake in it would break every later command.
            identity = broker.call(RoleServiceGrpc.getGetCallerMethod(), GetCallerRequest.getDefaultInstance())
                    .getCaller()
                    .getIdentity();
            known = broker
                    .call(BrokerServiceGrpc.getListEndpointsMethod(), ListEndpointsRequest.getDefaultInstance())
                    .getEndpointsList()
                    .stream()
                    .map(endpoint -> Address.parse(endpoint.getApiAddress()))
                    .toList();
        }
        Path directory =
                SavedLogin.prepare(surroundings().environment(), connection().site());
        ConnectionOptions.Credentials own = connection().credentials();
        copy(own.ca(), directory.resolve(SavedLogin.AUTHORITY));
        copy(own.certificate(), directory.resolve(SavedLogin.CERTIFICATE));
        copy(own.key(), directory.resolve(SavedLogin.KEY));
        List<Address> all =
                Stream.concat(servers.stream(), known.stream()).distinct().toList();
        new SavedLogin(all, directory).use();
        return "signed in as " + identity;
    }

    /** Only its owner can read the directory, which protects the copies. */
    private static void copy(Optional<Path> from, Path to) throws IOException {
        if (from.isPresent()) {
            Files.copy(from.get(), to);
        }
    }
}
