package io.usher.node.command.setup;

import io.usher.node.agent.print.DomainPolicy;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.command.system.SystemPrograms;
import io.usher.node.command.system.SystemdUnit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The CUPS printer whose jobs the session helper offers to the user's browser. */
public record PrintQueue(MachineFolders folders, SystemPrograms programs) {
    private static final String NAME = "Usher-PDF";
    private static final String DEVICE = "usher:/";
    /** In a line of lpstat, whose other words are translated. */
    private static final Pattern NAMED = Pattern.compile("(?i)(?<![\\w./-])" + NAME + "(?![\\w.@/-])");

    private static final Pattern NAME_WITH_DOMAIN = Pattern.compile("(?m)^[^:\n]*@");
    private static final Pattern SSSD_KEEPS_DOMAINS =
            Pattern.compile("(?im)^\\s*use_fully_qualified_names\\s*=\\s*true");

    /** Leaves other printers, and later changes to this one, as they are. */
    SetupStep add() {
        return new Addition();
    }

    /** The step that undoes it, if there is anything to undo. */
    public List<SetupStep> remove() {
        return Files.exists(backend()) ? List.of(new Removal()) : List.of();
    }

    private Path backend() {
        return folders.root().resolve("usr/lib/cups/backend/usher");
    }

    /** Given to each command, since client.conf may name a print server. */
    private String socket() {
        return folders.root().resolve("run/cups/cups.sock").toAbsolutePath().toString();
    }

    private boolean hasCups() {
        return programs.has("lpadmin") && Files.exists(Path.of(socket()));
    }

    /** One line for each. lpstat may fail if there are none. */
    private List<String> printers() {
        return programs.ask("lpstat", "-h", socket(), "-v").orElse("").lines().toList();
    }

    private Optional<String> present() {
        return printers().stream().filter(NAMED.asPredicate()).findFirst();
    }

    private boolean isOurs() {
        return present().filter(line -> line.endsWith(DEVICE)).isPresent();
    }

    private Path configuration() {
        return folders.root().resolve("etc/cups/cupsd.conf");
    }

    /** The text of a file; empty if there is none. */
    private String text(String file) {
        Path path = folders.root().resolve(file);
        return Files.exists(path) ? SystemFiles.read(path) : "";
    }

    private boolean lacksPolicy() {
        boolean hasDomains = NAME_WITH_DOMAIN.matcher(text("etc/passwd")).find()
                || SSSD_KEEPS_DOMAINS.matcher(text("etc/sssd/sssd.conf")).find();
        String cups = text("etc/cups/cupsd.conf");
        try {
            return hasDomains
                    && !DomainPolicy.isIn(cups)
                    && DomainPolicy.addTo(cups).isPresent()
                    && DomainPolicy.isNeeded(folders.root());
        } catch (IOException e) {
            throw CommandFailedException.unusableFile(
                    DomainPolicy.scheduler(folders.root()), e, "reinstall CUPS, and run 'usher host setup'");
        }
    }

    private void addPolicy() {
        String before = SystemFiles.read(configuration());
        SystemFiles.write(configuration(), DomainPolicy.addTo(before).orElseThrow(), configuration());
        try {
            new SystemdUnit("cups.service", programs).restart(true);
            programs.run("lpadmin", "-h" + socket(), "-p" + NAME, "-oprinter-op-policy=" + DomainPolicy.NAME);
        } catch (CommandFailedException e) {
            // The next attempt must not take the step for done.
            SystemFiles.write(configuration(), before, configuration());
            throw e;
        }
    }

    /** Not a link: AppArmor lets CUPS run only what really is in its folder. */
    private static String script() {
        String folder = InstalledFiles.inLib("session").toString().replace("'", "'\\''");
        return SystemFiles.encode("#!/bin/sh\ncd '" + folder
                + "' && exec python3 -E -S -B -X utf8 -m usher_session.print_backend \"$@\"\n");
    }

    private final class Addition implements SetupStep {
        @Override
        public String what() {
            return hasCups()
                    ? "add the CUPS printer " + NAME + ", with the backend " + backend()
                    : "skip printing, which needs a running CUPS: install it, and run 'usher host setup'";
        }

        @Override
        public boolean isOptional() {
            return true;
        }

        @Override
        public boolean isDone() {
            return !hasCups()
                    || (Files.exists(backend())
                            && SystemFiles.read(backend()).equals(script())
                            && isOurs()
                            && !lacksPolicy());
        }

        @Override
        public void run() {
            // CUPS runs a backend as root only if no other user may run it.
            SystemFiles.writeWithMode(backend(), script(), "rwx------");
            if (present().isEmpty()) {
                addPrinter();
            }
            if (isOurs() && lacksPolicy()) {
                addPolicy();
            }
        }

        private void addPrinter() {
            boolean isFirst = printers().isEmpty();
            programs.run(
                    "lpadmin",
                    "-h" + socket(),
                    "-p" + NAME,
                    "-v" + DEVICE,
                    "-P" + InstalledFiles.inLib("session/printer.ppd"),
                    // The default policy believes any user name that a client states.
                    "-oprinter-op-policy=authenticated",
                    "-oprinter-error-policy=abort-job",
                    "-oprinter-is-shared=false",
                    "-E");
            if (isFirst) {
                programs.run("lpadmin", "-h" + socket(), "-d" + NAME);
            }
        }

        @Override
        public Optional<String> leftToDo() {
            return hasCups() && !isOurs()
                    ? Optional.of("another printer has this name; rename it, and run 'usher host setup'")
                    : Optional.empty();
        }
    }

    private final class Removal implements SetupStep {
        private boolean isQueueLeft;

        @Override
        public String what() {
            return "remove the CUPS printer " + NAME + " and " + backend();
        }

        @Override
        public boolean isDone() {
            return !Files.exists(backend());
        }

        /** A broken CUPS must not keep the host from leaving, or the package from being removed. */
        @Override
        public void run() {
            boolean isRemovable = present().isEmpty() || isOurs();
            isQueueLeft = isRemovable
                    && programs.ask("lpadmin", "-h" + socket(), "-x" + NAME).isEmpty();
            // Without its policy a printer would fall back to the default one, which believes any name.
            String cups = text("etc/cups/cupsd.conf");
            String rest = DomainPolicy.removeFrom(cups);
            if (!isQueueLeft && !rest.equals(cups)) {
                SystemFiles.write(configuration(), rest, configuration());
            }
            SystemFiles.delete(backend());
        }

        @Override
        public Optional<String> leftToDo() {
            return isQueueLeft
                    ? Optional.of("CUPS did not remove it; if it still exists, run 'lpadmin -x " + NAME + "'")
                    : Optional.empty();
        }
    }
}
