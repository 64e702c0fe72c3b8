package io.usher.node.cli.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.option.Confirmation;
import io.usher.node.cli.setup.MachineFolders.Service;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Takes this machine out of its site. */
@Command(
        name = "leave",
        description = {
            "Take this machine out of its site, and back to how 'usher host join' found it.",
            "xrdp restarts, and users cannot return to their desktops here. Drain the host first, and let them log off."
        },
        footer = {"  usher host leave --dry-run", "  usher host leave --yes"})
public final class HostLeaveCommand extends SetupCommand {
    @Mixin
    private Confirmation confirmation;

    @Override
    SetupPlan plan() {
        Path configuration = folders().configuration(Service.AGENT);
        if (!Files.exists(configuration)) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "this machine is no host of a site",
                    configuration + " does not exist",
                    "run the command on the host itself; 'usher host remove' removes one that is lost");
        }
        OwnHostEntry host = new OwnHostEntry(folders());
        List<SetupStep> steps = new ArrayList<>();
        steps.add(new StoppedService(new MachineService(Service.AGENT, folders(), programs())));
        steps.addAll(SesmanFiles.of(folders(), programs()).uninstall());
        steps.addAll(List.of(
                new XrdpFiles(folders(), programs()).moveBack(),
                XrdpPamFile.of(folders()).removeRule(),
                new RemovedHost(host),
                new SetAside(configuration),
                new SetAside(folders().certificates(Service.AGENT))));
        return new SetupPlan(steps);
    }

    @Override
    void checkBeforehand() {
        confirmation.require(
                spec(),
                surroundings().terminal(),
                "sends the users of this host elsewhere",
                "Take this host out of its site? Its users get new desktops elsewhere.");
    }

    @Override
    void finish(PrintWriter out) {
        out.println();
        out.println("This machine belongs to no site. Remove the program with 'apt remove usher' if you like.");
    }

    /** Ends the agent for good. */
    private record StoppedService(MachineService service) implements SetupStep {
        @Override
        public String what() {
            return "stop " + service.unit().name() + " for good";
        }

        @Override
        public boolean isDone() {
            return !service.isManaged() || !service.unit().isEnabled();
        }

        @Override
        public void run() {
            service.unit().disable();
        }
    }

    /** Waits until the site has lost the host, and removes it. */
    private record RemovedHost(OwnHostEntry host) implements SetupStep {
        @Override
        public String what() {
            return "remove host " + host.id() + " from the site, once its agent is silent";
        }

        @Override
        public boolean isDone() {
            return false;
        }

        @Override
        public void run() {
            Patience patience = new Patience();
            while (!host.isRemoved()) {
                if (patience.isOver()) {
                    throw new CommandFailedException(
                            ExitCode.PARTLY_DONE,
                            "the site keeps host " + host.id(),
                            "it still hears of it",
                            "end its agent, and run the command again");
                }
                patience.pause();
            }
        }
    }

    /** Keeps a file under another name, so that the next command finds none. */
    private record SetAside(Path file) implements SetupStep {
        private Path old() {
            return file.resolveSibling(file.getFileName() + ".old");
        }

        @Override
        public String what() {
            return "rename " + file + " to " + old().getFileName();
        }

        @Override
        public boolean isDone() {
            return !Files.exists(file);
        }

        @Override
        public void run() {
            try {
                Files.move(file, old(), StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException e) {
                throw WrittenConfiguration.failed(file, e);
            }
        }
    }
}
