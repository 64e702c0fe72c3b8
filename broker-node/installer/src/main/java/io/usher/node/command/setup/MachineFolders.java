package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.files.ServiceDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Locale;
import java.util.Optional;

/**
 * Where the services of the package have their files.
 *
 * @param root of the machine; another folder in tests
 */
public record MachineFolders(Path root) {
    private static final String ROOT = "root";

    /** The processes that a machine may run. */
    public enum Service {
        BROKER("server", "usher"),
        /** Ends sessions of other users. */
        AGENT("agent", ROOT),
        /** Faces the internet, so it must not have the broker's keys and socket. */
        GATEWAY("gateway", "usher-gateway");

        private final String command;
        private final String user;

        Service(String command, String user) {
            this.command = command;
            this.user = user;
        }

        /** The subcommand of {@code usher} that runs it. */
        public String command() {
            return command;
        }

        /** As its files are called. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Path etc(String name) {
        return root.resolve("etc").resolve(name);
    }

    public Path configuration(Service service) {
        return etc("usher").resolve(service.word() + ".yaml");
    }

    /** Directory of keys and certificates, which the service renews by itself. */
    public Path certificates(Service service) {
        return root.resolve("var/lib").resolve(service == Service.BROKER ? "usher-tls" : "usher-" + service.word());
    }

    /** Where root reaches the broker of this machine. */
    public Path brokerSocket() {
        return root.resolve("run/usher/broker.sock");
    }

    /** Where the broker keeps the state of the site. */
    public Path storage() {
        return root.resolve("var/lib/usher");
    }

    /** Refuses a user who may not change the machine, before anything is changed. */
    public void requireWritable() {
        Path present = etc("usher").toAbsolutePath();
        while (!Files.exists(present) && present.getParent() != null) {
            present = present.getParent();
        }
        if (!Files.isWritable(present)) {
            throw new CommandFailedException(
                    ExitCode.NOT_PERMITTED,
                    "this machine cannot be set up",
                    "the current user cannot write to " + present,
                    "run the command as root, for example with sudo");
        }
    }

    /**
     * Gives a directory and all that is in it to the user of the service, if the package has made that user. Before
     * writing there, call {@link ServiceDirectory#requireNoLinks}.
     */
    public void give(Path tree, Service service) throws IOException {
        Optional<UserPrincipal> user = find(service.user);
        if (user.isPresent() && service != Service.AGENT && ROOT.equals(System.getProperty("user.name"))) {
            new ServiceDirectory(tree).giveTo(user.get(), users().lookupPrincipalByGroupName(service.user));
        }
    }

    private Optional<UserPrincipal> find(String user) throws IOException {
        try {
            return Optional.of(users().lookupPrincipalByName(user));
        } catch (UserPrincipalNotFoundException e) {
            return Optional.empty();
        }
    }

    private UserPrincipalLookupService users() {
        return root.getFileSystem().getUserPrincipalLookupService();
    }
}
