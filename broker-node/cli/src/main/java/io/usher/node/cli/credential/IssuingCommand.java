package io.usher.node.cli.credential;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.usher.client.CallFailedException;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.pki.Authority;
import io.usher.node.pki.CertificateRequest;
import io.usher.proto.v1.Credential;
import io.usher.proto.v1.CredentialBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that has a new key certified for a credential, and writes the program's files. */
abstract class IssuingCommand extends ChangeCommand {

    @Parameters(paramLabel = "NAME", converter = NameConverter.Credential.class, description = "Name of the program.")
    private String name = "";

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            converter = ConnectionOptions.DurationConverter.class,
            description = "How long it is valid, up to 1095d. Default: 365d; for a rotation, as before.")
    private Optional<Duration> lifetime = Optional.empty();

    @Option(names = "--out", paramLabel = "DIRECTORY", description = "Where to write the files. Default: usher-NAME.")
    private Optional<Path> out = Optional.empty();

    @Option(
            names = "--prometheus",
            description = "Also write a scrape configuration, and open the brokers' metrics port if it is closed.")
    private boolean isForPrometheus;

    /** The site's response, and its parts. */
    record Result(ChangeVerb verb, Message response, Credential credential, CredentialBundle bundle) {}

    /** Refuses wrong options, and a directory whose files must not be replaced. */
    abstract void check(BrokerClient broker, CredentialFiles files) throws IOException;

    abstract Result issue(BrokerClient broker, ByteString certificateRequest);

    final String name() {
        return name;
    }

    final Optional<com.google.protobuf.Duration> lifetime() {
        return lifetime.map(IssuingCommand::toProto);
    }

    final boolean isForPrometheus() {
        return isForPrometheus;
    }

    static com.google.protobuf.Duration toProto(Duration duration) {
        return com.google.protobuf.Duration.newBuilder()
                .setSeconds(duration.toSeconds())
                .build();
    }

    @Override
    protected final ExitCode run(BrokerClient broker, Printer printer) {
        Path directory = out.orElseGet(() -> Path.of("usher-" + Wording.id(name)));
        CredentialFiles files = new CredentialFiles(directory);
        try {
            check(broker, files);
            Optional<PrometheusSetup> prometheus =
                    isForPrometheus ? Optional.of(PrometheusSetup.read(broker)) : Optional.empty();
            if (isDryRun()) {
                print(issue(broker, request(Authority.newKeys())), printer);
                return ExitCode.DONE;
            }
            Result result = issueInto(files, broker);
            print(result, printer);
            printNote("Wrote ca.crt, client.crt and client.key to " + directory + ".");
            if (prometheus.isPresent()) {
                prometheus.get().complete(broker, directory, result.bundle(), this::printNote);
            } else if (result.verb() == ChangeVerb.CREATE) {
                printUsage(result.bundle());
            }
            return ExitCode.DONE;
        } catch (IOException e) {
            throw CommandFailedException.unusableFile(directory, e, "specify another directory with --out");
        }
    }

    private Result issueInto(CredentialFiles files, BrokerClient broker) throws IOException {
        ByteString request = request(files.prepareKey());
        try {
            Result result = issue(broker, request);
            files.install(result.bundle());
            return result;
        } catch (CallFailedException e) {
            // A retry with the same request id needs the same key.
            if (e.details().openRequest().isEmpty()) {
                files.discardKey();
            }
            throw e;
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.PARTLY_DONE,
                    "the certificate was issued, but not saved",
                    FileFailureText.of(e),
                    "run 'usher credential rotate " + Wording.id(name) + "' with another --out");
        }
    }

    private static ByteString request(KeyPair key) {
        return ByteString.copyFrom(CertificateRequest.of(key));
    }

    private void print(Result result, Printer printer) {
        Credential credential = result.credential();
        String overlap = credential.hasOverlapEndTime()
                ? "; the old key works until " + Wording.time(credential.getOverlapEndTime())
                : "";
        printer.summary(
                result.verb(),
                "credential " + Wording.id(name) + " with role " + Wording.word(credential.getRole()) + ", valid until "
                        + Wording.time(credential.getExpireTime()) + overlap);
        printer.one(result.response(), credential, CredentialCommand.table(now()));
    }

    private void printUsage(CredentialBundle bundle) {
        printNote("Connect with them over mutual TLS, for example in that directory:");
        printNote("  usher role whoami --ca ca.crt --cert client.crt --key client.key --server "
                + String.join(",", bundle.getApiAddressesList()));
    }
}
