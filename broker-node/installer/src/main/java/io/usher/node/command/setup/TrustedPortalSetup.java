package io.usher.node.command.setup;

import io.usher.node.acme.AcmeState;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.PortalSetup.Portal;
import io.usher.node.config.AcmeSettings;
import io.usher.node.config.Address;
import io.usher.node.files.ShellWords;
import io.usher.node.pki.PemContents;
import io.usher.node.pki.PemFiles;
import io.usher.node.tls.PortalFiles;
import io.usher.node.tls.ServerCertificate;
import io.usher.proto.v1.SharedAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** Adds to a {@link PortalSetup} what makes its name trusted: a certificate by ACME, and the site's portal URL. */
final class TrustedPortalSetup {
    private static final URI LETS_ENCRYPT = URI.create("https://acme-v02.api.letsencrypt.org/directory");

    @Mixin
    private PortalSetup portal;

    @Option(
            names = "--acme",
            description = "Get and renew a certificate for each --name from an ACME CA, and agree to its terms of"
                    + " service. The CA must reach port 443 of those names.")
    private boolean isWanted;

    @Option(
            names = "--acme-directory",
            paramLabel = "URL",
            converter = DirectoryConverter.class,
            description = "Directory URL of the ACME CA. Default: Let's Encrypt.")
    private Optional<URI> directory = Optional.empty();

    @Option(
            names = "--acme-email",
            paramLabel = "ADDRESS",
            converter = EmailConverter.class,
            description = "Contact address for the ACME CA.")
    private Optional<String> email = Optional.empty();

    @Option(
            names = "--acme-ca",
            paramLabel = "FILE",
            description = "CA certificates for verifying a private ACME directory (PEM). Default: the JDK's trust"
                    + " store.")
    private Optional<Path> authorities = Optional.empty();

    private Optional<Portal> planned = Optional.empty();
    private Optional<AcmeSettings> ordered = Optional.empty();

    /** See {@link PortalSetup#plan}. */
    Optional<Portal> plan(SetupCommand command, String id, Supplier<String> address) {
        Optional<AcmeSettings> wanted = settings(command);
        planned = portal.plan(command, id, address);
        ordered = planned.flatMap(present -> wanted);
        return planned;
    }

    /** See {@link PortalSetup#besideBroker}. */
    List<SetupStep> besideBroker(SetupCommand command, String id, List<Address> brokers) {
        if (plan(command, id, brokers.get(0)::host).isEmpty()) {
            return List.of();
        }
        List<SetupStep> steps = new ArrayList<>(portal.besideBroker(command, id, brokers));
        steps.replaceAll(step -> step instanceof WrittenConfiguration written ? written.edited(this::withAcme) : step);
        List<String> names = givenNames(command);
        if (!names.isEmpty()) {
            // Only 'site create' renames the portal of a site.
            boolean renames = command instanceof SiteCreateCommand;
            steps.add(new PortalUrl(
                    new LocalBroker(command.folders()),
                    planned.orElseThrow().url(),
                    host -> !renames || names.stream().anyMatch(host::equalsIgnoreCase)));
        }
        return withCertificate(steps, command.folders());
    }

    /** See {@link PortalSetup#obstacle}. */
    Optional<String> obstacle() {
        return portal.obstacle();
    }

    /** Whether a portal is planned that listens on all addresses of the machine. */
    boolean listensEverywhere() {
        return planned.filter(present -> present.listen().isWildcard()).isPresent();
    }

    /** Returns the configuration of a gateway with the planned order in it. */
    String withAcme(String gateway) {
        return ordered.map(settings -> ServiceText.withAcme(gateway, settings)).orElse(gateway);
    }

    /** See {@link PortalSetup#report}. Says nothing of warnings where browsers show none. */
    Optional<String> report(PrintWriter out, MachineFolders folders, Optional<SharedAddress> shared) {
        Optional<String> trusted =
                planned.filter(present -> isTrusted(present, folders)).map(Portal::url);
        trusted.ifPresent(url -> {
            out.println();
            out.println("Users sign in and open their desktops at:");
            out.println("  " + url);
        });
        return trusted.or(() -> portal.report(out, folders, shared));
    }

    private static boolean isTrusted(Portal portal, MachineFolders folders) {
        PortalFiles files = new PortalFiles(folders.certificates(Service.GATEWAY));
        return Stream.of(files.installed(), files.acme())
                .flatMap(file -> ServerCertificate.find(file).stream())
                .anyMatch(found ->
                        found.covers(portal.names().get(0)) && found.expiry().isAfter(Instant.now()));
    }

    /** The portal also has the names of its machine, which no CA need know. */
    private static List<String> givenNames(SetupCommand command) {
        boolean isUnwanted = command.spec().findOption("--no-portal").getValue();
        return isUnwanted ? List.of() : command.spec().findOption("--name").getValue();
    }

    /** Returns what the gateway is to order; empty without --acme. */
    private Optional<AcmeSettings> settings(SetupCommand command) {
        if (!isWanted) {
            if (directory.isPresent() || email.isPresent() || authorities.isPresent()) {
                throw new ParameterException(
                        command.spec().commandLine(), "--acme-directory, --acme-email and --acme-ca need --acme");
            }
            return Optional.empty();
        }
        List<String> domains =
                givenNames(command).stream().filter(AcmeSettings::isDomainName).toList();
        if (domains.isEmpty()) {
            throw new ParameterException(
                    command.spec().commandLine(),
                    "--acme needs a portal with a DNS name, such as --name desk.example.net");
        }
        return Optional.of(new AcmeSettings(
                directory.orElse(LETS_ENCRYPT), domains, email, authorities.map(given -> copy(command.folders()))));
    }

    /** The gateway cannot read home directories or /tmp, where the given file may be. */
    private static Path copy(MachineFolders folders) {
        return folders.etc("usher").resolve("acme-ca.crt");
    }

    /** Returns the steps of a gateway with those for ACME around them. */
    List<SetupStep> withCertificate(List<SetupStep> gateway, MachineFolders folders) {
        if (ordered.isEmpty()) {
            return gateway;
        }
        AcmeState state = new AcmeState(new PortalFiles(folders.certificates(Service.GATEWAY)), ordered.get());
        List<SetupStep> steps = new ArrayList<>();
        authorities.ifPresent(given -> steps.add(new CopiedAuthorities(read(given), copy(folders))));
        steps.addAll(gateway);
        steps.add(new ObtainedCertificate(state, Instant.now()));
        return steps;
    }

    private static String read(Path file) {
        try {
            return PemFiles.text(PemContents.read(file).certificates().toArray(X509Certificate[]::new));
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "cannot use --acme-ca",
                    e instanceof IOException failure ? FileFailureText.of(failure) : String.valueOf(e.getMessage()),
                    "give a file with the CA certificate of the ACME server");
        }
    }

    /** Returns the same options for another machine, each behind a blank. */
    String sharedOptions() {
        return portal.sharedOptions()
                + (isWanted ? " --acme" : "")
                + option("--acme-directory", directory)
                + option("--acme-email", email)
                + option("--acme-ca", authorities);
    }

    private static String option(String name, Optional<?> value) {
        return value.map(given -> " " + name + " " + ShellWords.quoted(given.toString()))
                .orElse("");
    }

    private record CopiedAuthorities(String pem, Path file) implements SetupStep {
        @Override
        public String what() {
            return "copy the CA certificates of the ACME server to " + file;
        }

        @Override
        public boolean isDone() {
            try {
                return Files.exists(file) && Files.readString(file).equals(pem);
            } catch (IOException e) {
                throw WrittenConfiguration.failed(file, e);
            }
        }

        @Override
        public void run() {
            try {
                Files.createDirectories(file.toAbsolutePath().getParent());
                PemFiles.replace(file, pem);
            } catch (IOException e) {
                throw WrittenConfiguration.failed(file, e);
            }
        }
    }

    /**
     * Waits for the gateway's order.
     *
     * @param begun a failure from before this moment may have been corrected, so the gateway is told to try again
     */
    private record ObtainedCertificate(AcmeState state, Instant begun) implements SetupStep {
        @Override
        public String what() {
            return "get a certificate for " + state.settings().order();
        }

        /** The name may lead to machines that can join only with the tokens that the command prints. */
        @Override
        public boolean isOptional() {
            return true;
        }

        @Override
        public boolean isDone() {
            try {
                return state.certificate()
                        .filter(present -> present.renewalTime().isAfter(Instant.now()))
                        .isPresent();
            } catch (IOException e) {
                throw failed(FileFailureText.of(e));
            }
        }

        @Override
        public void run() {
            StepDeadline deadline = new StepDeadline();
            try {
                if (state.failure().filter(last -> last.time().isBefore(begun)).isPresent()) {
                    state.forgetFailure();
                }
                while (!isDone()) {
                    Optional<AcmeState.Failure> failure = state.failure();
                    if (failure.isPresent()) {
                        throw failed(failure.get().problem());
                    }
                    if (deadline.isOver()) {
                        throw failed("the order is not complete yet; see 'journalctl -u usher-gateway'");
                    }
                    deadline.pause();
                }
            } catch (IOException e) {
                throw failed(FileFailureText.of(e));
            }
        }

        private CommandFailedException failed(String why) {
            return new CommandFailedException(
                    ExitCode.PARTLY_DONE,
                    "the portal runs, but got no certificate for "
                            + state.settings().order(),
                    why,
                    "correct this; the gateway tries again by itself, or at once when you run the command again");
        }
    }

    /** Reads the URL of a directory. */
    static final class DirectoryConverter implements ITypeConverter<URI> {
        @Override
        public URI convert(String value) {
            String expected = "expected " + AcmeSettings.DIRECTORY_FORM;
            try {
                return Optional.of(new URI(value))
                        .filter(AcmeSettings::isDirectory)
                        .orElseThrow(() -> new TypeConversionException(expected));
            } catch (URISyntaxException e) {
                throw new TypeConversionException(expected + ": " + e.getReason());
            }
        }
    }

    /** Reads a contact address. */
    static final class EmailConverter implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            if (!AcmeSettings.isEmail(value)) {
                throw new TypeConversionException("expected " + AcmeSettings.EMAIL_FORM + ", found '" + value + "'");
            }
            return value;
        }
    }
}
