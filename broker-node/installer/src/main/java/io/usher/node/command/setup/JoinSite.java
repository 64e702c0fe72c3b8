package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.EnrollmentClient.Joined;
import io.usher.node.enrollment.EnrollmentException;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.enrollment.MachineEnrollment;
import io.usher.node.files.ServiceDirectory;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Gets a certificate from the site, and writes the configuration that goes with it. They are one step because the
 * site's response is stored only in that file.
 */
final class JoinSite implements SetupStep {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final MachineFolders folders;
    private final Service service;
    private final JoinTokenText token;
    private final JoinRequest joinRequest;
    private final Written written;

    /**
     * The configuration.
     *
     * @param command that writes it, as users type it
     * @param text what it says once the site has answered
     * @param before what an earlier run was told; empty if the file is missing or says something else
     */
    record Written(String command, Function<Joined, String> text, Optional<Joined> before) {}

    JoinSite(MachineFolders folders, Service service, JoinTokenText token, JoinRequest joinRequest, Written written) {
        this.folders = folders;
        this.service = service;
        this.token = token;
        this.joinRequest = joinRequest;
        this.written = written;
    }

    @Override
    public String what() {
        return "join site " + token.site() + " as " + token.purposeWord() + " " + joinRequest.id()
                + ": keys and certificates in " + folders.certificates(service) + ", configuration in "
                + folders.configuration(service);
    }

    @Override
    public List<String> details() {
        return written.text()
                .apply(new Joined(token.site(), token.brokers(), joinRequest.pool()))
                .lines()
                .toList();
    }

    @Override
    public void check() {
        configuration("").check();
        requireSameSite(enrollment());
    }

    private MachineEnrollment enrollment() {
        return new MachineEnrollment(token, new TlsDirectory(folders.certificates(service)));
    }

    private static void requireSameSite(MachineEnrollment enrollment) {
        String kind = enrollment.token().purposeWord();
        try {
            if (enrollment.isOfAnotherSite()) {
                throw new CommandFailedException(
                        ExitCode.CONFLICT,
                        "this machine is a " + kind + " of another site already",
                        enrollment.directory().path() + " has certificates of that site",
                        "leave it first with 'usher " + kind + " leave'");
            }
        } catch (IOException e) {
            throw WrittenConfiguration.failed(enrollment.directory().authority(), e);
        }
    }

    @Override
    public boolean isDone() {
        boolean isConfigured = written.before()
                .filter(joined -> joined.site().equals(token.site()))
                .filter(joined -> configuration(written.text().apply(joined)).isDone())
                .isPresent();
        try {
            return isConfigured
                    && Files.isDirectory(folders.certificates(service))
                    && !enrollment().hasNewToken()
                    && !enrollment().isLockedOut(Instant.now());
        } catch (IOException e) {
            throw WrittenConfiguration.failed(folders.certificates(service), e);
        }
    }

    private WrittenConfiguration configuration(String text) {
        return new WrittenConfiguration(folders.configuration(service), written.command(), text);
    }

    @Override
    public void run() {
        Joined joined = enroll(folders, service, enrollment(), joinRequest);
        WrittenConfiguration configuration = configuration(written.text().apply(joined));
        // Writing the same text again would restart the service.
        if (!configuration.isDone()) {
            configuration.run();
        }
    }

    /** Gets the certificates of a service. */
    private static Joined enroll(
            MachineFolders folders, Service service, MachineEnrollment enrollment, JoinRequest request) {
        try {
            new ServiceDirectory(folders.certificates(service)).requireNoLinks();
            boolean isLockedOut = enrollment.isLockedOut(Instant.now());
            // Under another name it may be a clone, which must not share the key of the original.
            boolean isRenamed =
                    enrollment.name().filter(name -> !name.equals(request.id())).isPresent();
            Joined joined = (isLockedOut || isRenamed) && service != Service.BROKER
                    ? enrollment.rejoin(request, TIMEOUT)
                    : enrollment.join(request, TIMEOUT);
            folders.give(folders.certificates(service), service);
            if (isLockedOut) {
                demandRestart(folders.configuration(service));
            }
            return joined;
        } catch (EnrollmentException e) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "cannot join site " + enrollment.token().site(),
                    String.valueOf(e.getMessage()),
                    "correct this and run the command again, with a new token if this one has expired");
        } catch (IOException e) {
            throw WrittenConfiguration.failed(folders.certificates(service), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException(
                    ExitCode.INTERRUPTED, "interrupted", "the site has not answered", "run the command again");
        }
    }

    /**
     * Has the next step restart the service, which it does for a configuration that is newer than the process. Open
     * connections would go on with the old certificate.
     */
    private static void demandRestart(Path configuration) throws IOException {
        if (Files.exists(configuration)) {
            Files.setLastModifiedTime(configuration, FileTime.from(Instant.now()));
        }
    }

    /** Replaces the certificate of a host or gateway that is locked out, and leaves its configuration as it is. */
    record Rejoin(MachineFolders folders, Service service, MachineEnrollment enrollment, JoinRequest request)
            implements SetupStep {

        @Override
        public String what() {
            return "join site " + enrollment.token().site() + " again as "
                    + enrollment.token().purposeWord() + " " + request.id() + ": a new certificate in "
                    + folders.certificates(service) + "; " + folders.configuration(service) + " stays as it is";
        }

        @Override
        public void check() {
            requireSameSite(enrollment);
        }

        @Override
        public boolean isDone() {
            return !enrollment.isLockedOut(Instant.now());
        }

        @Override
        public void run() {
            enroll(folders, service, enrollment, request);
        }
    }
}
