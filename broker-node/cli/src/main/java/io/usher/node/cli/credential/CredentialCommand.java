package io.usher.node.cli.credential;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.verb.DeleteCommand;
import io.usher.node.cli.verb.ListCommand;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.CreateCredentialRequest;
import io.usher.proto.v1.Credential;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.GetClusterStatusRequest;
import io.usher.proto.v1.ListCredentialsResponse;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RotateCredentialRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The verbs for the credentials of programs. */
@Command(
        name = "credential",
        mixinStandardHelpOptions = true,
        description = "Manage the credentials of programs, such as Prometheus and API clients.")
@Subcommands({
    CredentialCommand.Create.class,
    CredentialCommand.ListAll.class,
    CredentialCommand.Rotate.class,
    CredentialCommand.Revoke.class
})
public final class CredentialCommand extends CommandGroup {

    static TableLayout<Credential> table(Instant now) {
        return new TableLayout<>(
                Credential::getName,
                List.of(
                        Column.of("NAME", credential -> Wording.id(credential.getName())),
                        Column.of("ROLE", credential -> Wording.word(credential.getRole())),
                        Column.of("STATE", credential -> state(credential, now)),
                        Column.of("EXPIRES", credential -> Wording.time(credential.getExpireTime())),
                        Column.of("OLD KEY EXPIRES", credential -> Wording.time(credential.getOverlapEndTime())),
                        Column.wide("LIFETIME", credential -> Wording.span(credential.getLifetime()))));
    }

    private static String state(Credential credential, Instant now) {
        if (!credential.getRotationDue()) {
            return "VALID";
        }
        return Timestamps.toMillis(credential.getExpireTime()) > now.toEpochMilli() ? "EXPIRING" : "EXPIRED";
    }

    /** Creates a credential. */
    @Command(
            name = "create",
            description = {
                "Create a credential, and write its key, its certificate and the site's CA to a directory.",
                "Copy the directory to the program's machine, which needs no Usher package."
            },
            footer = {
                "  usher credential create prometheus --prometheus",
                "  usher credential create siem --role reporter --for 90d"
            })
    static final class Create extends IssuingCommand {

        @Option(
                names = "--role",
                paramLabel = "ROLE",
                converter = WordConverter.RoleWord.class,
                description = "Its only role: admin, operator, auditor, reporter, gateway or client. Default with"
                        + " --prometheus: auditor.")
        private Optional<Role> role = Optional.empty();

        @Override
        void check(BrokerClient broker, CredentialFiles files) {
            if (role.isEmpty() && !isForPrometheus()) {
                throw new ParameterException(spec().commandLine(), "specify --role ROLE, or --prometheus");
            }
            if (isForPrometheus() && role.orElse(Role.ROLE_AUDITOR) != Role.ROLE_AUDITOR) {
                throw new ParameterException(spec().commandLine(), "--prometheus needs the role auditor; omit --role");
            }
            files.requireUnused();
        }

        @Override
        IssuingCommand.Result issue(BrokerClient broker, ByteString certificateRequest) {
            CreateCredentialRequest.Builder request = CreateCredentialRequest.newBuilder()
                    .setCredentialId(Wording.id(name()))
                    .setRole(role.orElse(Role.ROLE_AUDITOR))
                    .setCertificateRequest(certificateRequest);
            lifetime().ifPresent(request::setLifetime);
            var response = broker.call(EnrollmentServiceGrpc.getCreateCredentialMethod(), request.build());
            return new IssuingCommand.Result(
                    ChangeVerb.CREATE, response, response.getCredential(), response.getBundle());
        }
    }

    /** Gives a credential a new key. */
    @Command(
            name = "rotate",
            description = {
                "Give a credential a new key and a new lifetime, and write its files.",
                "The old key works until the overlap ends. Install the new files before then."
            },
            footer = {"  usher credential rotate prometheus", "  usher credential rotate siem --overlap 0s"})
    static final class Rotate extends IssuingCommand {

        @Option(
                names = "--overlap",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = "How long the old key still works, up to 30d. Default: 1d.")
        private Optional<Duration> overlap = Optional.empty();

        @Override
        void check(BrokerClient broker, CredentialFiles files) throws IOException {
            Supplier<String> site = () -> broker.call(
                            ClusterServiceGrpc.getGetClusterStatusMethod(),
                            GetClusterStatusRequest.getDefaultInstance())
                    .getSiteId();
            if (!files.belongTo(site, Wording.id(name()))) {
                files.requireUnused();
            }
        }

        @Override
        IssuingCommand.Result issue(BrokerClient broker, ByteString certificateRequest) {
            RotateCredentialRequest.Builder request =
                    RotateCredentialRequest.newBuilder().setName(name()).setCertificateRequest(certificateRequest);
            lifetime().ifPresent(request::setLifetime);
            overlap.map(IssuingCommand::toProto).ifPresent(request::setOverlap);
            var response = broker.call(EnrollmentServiceGrpc.getRotateCredentialMethod(), request.build());
            return new IssuingCommand.Result(
                    ChangeVerb.ROTATE, response, response.getCredential(), response.getBundle());
        }
    }

    /** Shows the credentials. */
    @Command(
            name = "list",
            description = "Show the credentials, their roles, and when they expire.",
            footer = "  usher credential list")
    static final class ListAll extends ListCommand {

        @Override
        protected Listing<?, ?, ?> listing() {
            return new Listing<>(
                    EnrollmentServiceGrpc.getListCredentialsMethod(),
                    ListCredentialsResponse::getCredentialsList,
                    table(now()));
        }
    }

    /** Deletes a credential. */
    @Command(
            name = "revoke",
            description = "Revoke a credential. All its keys are refused at once, also on open connections.",
            footer = "  usher credential revoke siem --yes")
    static final class Revoke extends DeleteCommand {

        @Parameters(
                paramLabel = "NAME",
                converter = NameConverter.Credential.class,
                description = "Name of the credential.")
        private String name = "";

        @Override
        protected Deletion deletion() {
            return new Deletion(
                    EnrollmentServiceGrpc.getRevokeCredentialMethod(),
                    name,
                    "Revoke " + name + "?",
                    ChangeVerb.REVOKE,
                    "credential");
        }
    }
}
