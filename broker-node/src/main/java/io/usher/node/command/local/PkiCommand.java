package io.usher.node.command.local;

import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.Version;
import io.usher.node.cli.option.GroupConverter;
import io.usher.node.cli.option.OutputOptions;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.RevocationList;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The verbs for certificates; none of them asks a broker. */
@Command(
        name = "pki",
        mixinStandardHelpOptions = true,
        description = "Manage a private CA for a manually configured site.")
@Subcommands({PkiCommand.Init.class, PkiCommand.Issue.class, PkiRevokeCommand.class})
public final class PkiCommand extends CommandGroup {

    /** Signs the certificates of clients, and those that brokers present to clients. */
    static final String AUTHORITY = "ca";
    /** Signs the certificates for traffic between brokers, and no others: any holder of one counts as a broker. */
    static final String BROKERS = "brokers-ca";

    /** The kinds of certificate holders. */
    public enum Kind {
        BROKER,
        AGENT,
        GATEWAY,
        USER;

        /** What the role table can name them by. */
        private String unit() {
            return toString() + "s";
        }

        @Override
        public String toString() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    /** What both verbs share. */
    @Command(mixinStandardHelpOptions = true, versionProvider = Version.class)
    abstract static class Verb implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Option(
                names = "--dir",
                paramLabel = "DIRECTORY",
                defaultValue = "pki",
                description = "Directory of the CA. Default: ${DEFAULT-VALUE}.")
        private Path directory = Path.of("pki");

        @Override
        public final Integer call() {
            PrintWriter out = spec.commandLine().getOut();
            try {
                run(out);
            } catch (FileAlreadyExistsException e) {
                throw new CommandFailedException(
                        ExitCode.CONFLICT,
                        "nothing was overwritten",
                        e.getFile() + " exists already",
                        "choose another directory or name, or move the file first");
            } catch (NoSuchFileException e) {
                throw new CommandFailedException(
                        ExitCode.NOT_FOUND,
                        "found no CA in " + directory,
                        e.getFile() + " is missing",
                        "create one with 'usher pki init', or specify its directory with --dir");
            } catch (IOException e) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "the files could not be read or written",
                        String.valueOf(e.getMessage()),
                        "check the directory and its permissions");
            }
            out.flush();
            return ExitCode.DONE.code();
        }

        abstract void run(PrintWriter out) throws IOException;

        final void summary(ChangeVerb verb, String object) {
            OutputOptions.defaultPrinter(spec).summary(verb, object);
        }

        final Path directory() {
            return directory;
        }

        final Instant now() {
            return CommandEnvironment.of(spec).clock().instant();
        }

        final ParameterException wrong(String message) {
            return new ParameterException(spec.commandLine(), message);
        }
    }

    /** Creates the CAs. */
    @Command(
            name = "init",
            description = {
                "Create two private CAs: one for clients, agents and the API of brokers, and one for traffic"
                        + " between brokers.",
                "Keep the two keys where only administrators can read them."
            },
            footer = "  usher pki init")
    static final class Init extends Verb {
        @Option(
                names = "--days",
                paramLabel = "N",
                defaultValue = "3650",
                description = "How long the CAs are valid, in days. Default: ${DEFAULT-VALUE}.")
        private int days;

        @Override
        void run(PrintWriter out) throws IOException {
            requireDays(this, days);
            PemFiles.makeDirectory(directory());
            for (String name : List.of(AUTHORITY, BROKERS)) {
                Authority authority = Authority.create("usher " + name, now(), Duration.ofDays(days));
                PemFiles.write(directory(), name, authority.credentials());
                out.println(directory().resolve(name + ".crt"));
            }
            summary(ChangeVerb.CREATE, "two CAs in " + directory());
        }
    }

    /** Issues certificates. */
    @Command(
            name = "issue",
            description = {
                "Issue certificates and new keys into a directory of their own, with all files that they need.",
                "A broker gets one for clients and one for other brokers. The certificate says what it is for: its",
                "OU is brokers, agents, gateways or users, which 'usher role grant' can name, and its CN is NAME."
            },
            footer = {
                "  usher pki issue broker b1 --address 10.0.0.1,broker1.example",
                "  usher pki issue agent h1",
                "  usher pki issue user alice --group staff"
            })
    static final class Issue extends Verb {
        private static final Set<String> RESERVED = Set.of("brokers", "agents", "gateways", "portals", "users");

        @Parameters(index = "0", paramLabel = "KIND", description = "One of ${COMPLETION-CANDIDATES}.")
        private Kind kind = Kind.USER;

        @Parameters(
                index = "1",
                paramLabel = "NAME",
                description = "Id of the broker or host, or name of the user or gateway.")
        private String name = "";

        @Option(
                names = "--address",
                paramLabel = "HOST,...",
                split = ",",
                hideParamSyntax = true,
                description = "Names and addresses of the broker, for clients and for other brokers.")
        private List<String> addresses = List.of();

        @Option(
                names = "--group",
                paramLabel = "GROUP,...",
                split = ",",
                converter = GroupConverter.class,
                hideParamSyntax = true,
                description = "Groups of a user, for use in filtering rules and role grants. Put a group with a"
                        + " comma in double quotes, as in '\"Sales, EMEA\",staff'.")
        private List<String> groups = List.of();

        @Option(
                names = "--out",
                paramLabel = "DIRECTORY",
                description = "Directory for the files. Default: NAME in the CA's directory.")
        private Optional<Path> out = Optional.empty();

        @Option(
                names = "--days",
                paramLabel = "N",
                defaultValue = "825",
                description = "How long the certificates are valid, in days. Default: ${DEFAULT-VALUE}.")
        private int days;

        @Override
        void run(PrintWriter print) throws IOException {
            requireDays(this, days);
            Holder holder = holder();
            Credentials authority = PemFiles.read(directory(), AUTHORITY);
            Credentials brokers = PemFiles.read(directory(), BROKERS);
            Path target = out.orElse(directory().resolve(name));
            if (Files.exists(target)) {
                throw new FileAlreadyExistsException(target.toString());
            }
            PemFiles.makeDirectory(target);
            PemFiles.writeCertificate(target.resolve("ca.crt"), authority.certificate());
            // A new holder must not trust certificates that were revoked before.
            RevocationList.of(directory(), AUTHORITY).appendTo(target.resolve("ca.crt"));
            if (kind == Kind.BROKER) {
                PemFiles.writeCertificate(target.resolve("brokers-ca.crt"), brokers.certificate());
                RevocationList.of(directory(), BROKERS).appendTo(target.resolve("brokers-ca.crt"));
                write(target, "api", authority, holder, Purpose.SERVER);
                write(target, "peer", brokers, holder, Purpose.PEER);
                print.print(brokerSettings(target.toAbsolutePath().normalize()));
            } else {
                write(target, kind.toString(), authority, holder, Purpose.CLIENT);
                print.print(callerSettings(target.toAbsolutePath().normalize()));
            }
            summary(ChangeVerb.CREATE, "the certificate files of " + kind + " " + name + " in " + target);
        }

        private void write(Path target, String file, Credentials issuer, Holder holder, Purpose purpose)
                throws IOException {
            Credentials issued = Authority.of(issuer).issue(holder, purpose, now(), Duration.ofDays(days));
            // Without a copy, a certificate that was only on a stolen machine could not be revoked.
            Path copies = directory().resolve("issued").resolve(name);
            PemFiles.makeDirectory(copies);
            String serial = issued.certificate().getSerialNumber().toString(16);
            PemFiles.writeCertificate(copies.resolve(serial + ".crt"), issued.certificate());
            PemFiles.write(target, file, issued);
        }

        private Holder holder() {
            if (kind == Kind.BROKER && addresses.isEmpty()) {
                throw wrong("a broker certificate needs names or addresses; give them with --address");
            }
            if (kind != Kind.BROKER && !addresses.isEmpty()) {
                throw wrong("--address is for brokers only, found it for a " + kind);
            }
            if (kind != Kind.USER && !groups.isEmpty()) {
                throw wrong("--group is for users only, found it for a " + kind);
            }
            groups.stream().filter(RESERVED::contains).findFirst().ifPresent(group -> {
                throw wrong("the group " + group + " is reserved for the purpose of certificates; choose another name");
            });
            if (!name.matches("[A-Za-z0-9][A-Za-z0-9._@-]*")) {
                throw wrong("expected a name of letters, digits and . _ @ - that begins with a letter or digit, found '"
                        + name.replaceAll("\\p{Cntrl}", "?") + "'");
            }
            List<String> units = new ArrayList<>(List.of(kind.unit()));
            units.addAll(groups);
            try {
                return new Holder(name, units, addresses);
            } catch (IllegalArgumentException e) {
                throw wrong(String.valueOf(e.getMessage()));
            }
        }

        /** As the configuration of an agent or a gateway has it, or as the environment of a user. */
        private String callerSettings(Path target) {
            Path certificate = target.resolve(kind + ".crt");
            Path key = target.resolve(kind + ".key");
            Path authority = target.resolve("ca.crt");
            return kind == Kind.USER
                    ? String.format("export USHER_CA=%s USHER_CERT=%s USHER_KEY=%s%n", authority, certificate, key)
                    : String.format("tls:%n  certificate: %s%n  key: %s%n  ca: %s%n", certificate, key, authority);
        }

        private static String brokerSettings(Path target) {
            return String.join(
                            "\n",
                            "api-tls:",
                            "  certificate: " + target.resolve("api.crt"),
                            "  key: " + target.resolve("api.key"),
                            "  client-ca: " + target.resolve("ca.crt"),
                            "peer-tls:",
                            "  certificate: " + target.resolve("peer.crt"),
                            "  key: " + target.resolve("peer.key"),
                            "  ca: " + target.resolve("brokers-ca.crt"))
                    + "\n";
        }
    }

    private static void requireDays(Verb verb, int days) {
        if (days < 1 || days > 36_500) {
            throw verb.wrong("expected --days of 1 to 36500, found " + days);
        }
    }
}
