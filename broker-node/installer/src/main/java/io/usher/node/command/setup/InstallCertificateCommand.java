package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.security.CertificateOptions;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.PortalSetup.Portal;
import io.usher.node.config.option.Sources;
import io.usher.node.files.ServiceDirectory;
import io.usher.node.gateway.config.GatewayConfiguration;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.pki.PemFiles;
import io.usher.node.tls.PortalFiles;
import io.usher.node.tls.PresentedCertificate;
import io.usher.node.tls.ServerCertificate;
import io.usher.node.tls.SuppliedCertificate;
import io.usher.node.wire.Sockets;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Installs an administrator's certificate for the portal of this machine. */
@Command(
        name = "install-certificate",
        description = {
            "Install your own certificate for the portal of this machine.",
            "It checks the key, the chain, the name and the dates first. The gateway needs no restart. Run it as root"
                    + " on each gateway, and again after each renewal."
        },
        footer = {
            "  usher gateway install-certificate fullchain.pem privkey.pem --name desk.example.net",
            "  usher gateway install-certificate desk.crt desk.key --chain issuer.crt",
            "  usher gateway install-certificate desk.pfx --password-file password.txt"
        })
public final class InstallCertificateCommand extends SetupCommand {
    @Mixin
    private CertificateOptions source;

    @Option(
            names = "--name",
            paramLabel = "HOST",
            converter = PortalSetup.HostConverter.class,
            description =
                    "The name that users type. Default: the first name of the portal that the certificate covers.")
    private Optional<String> wantedName = Optional.empty();

    private final List<String> notes = new ArrayList<>();

    @Override
    protected SetupPlan plan() {
        PortalConfig config = portal();
        PortalConfig.Tls tls = config.tls().orElseThrow(this::ownFiles);
        PortalFiles files = tls.trustedFiles().orElseThrow(this::ownFiles);
        SuppliedCertificate supplied =
                source.read(surroundings().terminal(), surroundings().clock().instant());
        ServerCertificate installed = supplied.certificate();
        Portal portal = new Portal(config.listen(), List.of(nameIn(installed, tls.ownNames())));
        List<SetupStep> steps = new ArrayList<>(List.of(new Installed(installed, files)));
        if (portal.missing().isEmpty()) {
            steps.add(new Presented(installed, portal));
        } else {
            notes.add("The gateway is not running. It uses the certificate when it starts.");
        }
        notes.addAll(supplied.notes());
        if (Files.exists(folders().brokerSocket())) {
            steps.add(new PortalUrl(
                    new LocalBroker(folders()), portal.url(), host -> wantedName.isEmpty() || installed.covers(host)));
        } else {
            notes.add("For the link of 'usher console', run this once as an administrator:");
            notes.add("  usher site config set security.portal-url=" + portal.url());
        }
        notes.add("Users sign in and open their desktops at:");
        notes.add("  " + portal.url());
        return new SetupPlan(steps);
    }

    private PortalConfig portal() {
        Path file = folders().configuration(Service.GATEWAY);
        if (!isDryRun()) {
            // Other users cannot read the gateway's keys, which would look like an error in its configuration.
            folders().requireWritable();
        }
        return Optional.of(file)
                .filter(Files::exists)
                .flatMap(present -> new GatewayConfiguration()
                        .load(new Sources(Optional.of(present), Map.of(), Map.of()))
                        .config()
                        .portal())
                .orElseThrow(() -> refused(
                        ExitCode.CONFLICT,
                        "there is no portal in " + file,
                        "run the command on a gateway; 'usher gateway join' sets one up"));
    }

    private CommandFailedException ownFiles() {
        return refused(
                ExitCode.CONFLICT,
                folders().configuration(Service.GATEWAY) + " names the portal's files itself, or has no tls.directory",
                "replace those files; or set portal.names instead of portal.certificate and portal.key, restart the"
                        + " gateway, and run the command again");
    }

    private String nameIn(ServerCertificate installed, List<String> ofPortal) {
        List<String> wanted = wantedName.map(List::of).orElse(ofPortal);
        return wanted.stream()
                .filter(installed::covers)
                .findFirst()
                .orElseThrow(() -> refused(
                        ExitCode.USAGE,
                        "it is for " + String.join(", ", installed.names()) + ", and not for "
                                + String.join(" or ", wanted),
                        "give the name that users type with --name, or get a certificate for that name"));
    }

    private static CommandFailedException refused(ExitCode code, String why, String advice) {
        return new CommandFailedException(code, "the certificate was not installed", why, advice);
    }

    @Override
    protected void finish(PrintWriter out) {
        out.println();
        notes.forEach(out::println);
    }

    private record Installed(ServerCertificate certificate, PortalFiles files) implements SetupStep {
        @Override
        public String what() {
            return "install the " + certificate + ", valid until " + certificate.expiry() + ", in " + files.installed();
        }

        @Override
        public void check() {
            try {
                new ServiceDirectory(files.directory()).requireNoLinks();
            } catch (IOException e) {
                throw WrittenConfiguration.failed(files.installed(), e);
            }
        }

        @Override
        public boolean isDone() {
            return ServerCertificate.find(files.installed())
                    .filter(present -> present.chain().equals(certificate.chain()))
                    .isPresent();
        }

        @Override
        public void run() {
            try {
                PemFiles.replaceSecret(files.installed(), certificate.pem());
            } catch (IOException e) {
                throw WrittenConfiguration.failed(files.installed(), e);
            }
        }
    }

    private record Presented(ServerCertificate certificate, Portal portal) implements SetupStep {
        @Override
        public String what() {
            return "wait until the portal presents it";
        }

        @Override
        public boolean isDone() {
            return false;
        }

        @Override
        public void run() {
            StepDeadline deadline = new StepDeadline();
            try {
                while (!PresentedCertificate.isAt(
                        new InetSocketAddress(
                                portal.listen().isWildcard()
                                        ? "127.0.0.1"
                                        : portal.listen().host(),
                                portal.listen().port()),
                        portal.names().get(0),
                        certificate)) {
                    if (deadline.isOver()) {
                        throw unconfirmed("the gateway still presents another one");
                    }
                    deadline.pause();
                }
            } catch (IOException e) {
                throw unconfirmed("no TLS connection to " + portal.listen() + ": " + Sockets.errorMessage(e));
            }
        }

        @Override
        public boolean isOptional() {
            return true;
        }

        private static CommandFailedException unconfirmed(String why) {
            return new CommandFailedException(
                    ExitCode.PARTLY_DONE,
                    "the certificate is installed, but was not seen in use",
                    why,
                    "see 'journalctl -u usher-gateway'");
        }
    }
}
