package io.usher.node.command.leave;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.option.Confirmation;
import io.usher.node.command.setup.DesktopKind;
import io.usher.node.command.setup.MacBindings;
import io.usher.node.command.setup.MachineFolders;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.MachineService;
import io.usher.node.command.setup.SetupCommand;
import io.usher.node.command.setup.SetupPlan;
import io.usher.node.command.setup.SetupStep;
import io.usher.node.command.setup.WrittenConfiguration;
import io.usher.node.command.system.SystemdUnit;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Turns this machine into a template. */
@Command(
        name = "seal",
        description = {
            "Turn this machine into a template from which pools create hosts, and switch it off.",
            "Run it as root. It sets the machine up as 'usher host join' does, and deletes the machine's keys and ids."
                    + " Each clone makes its own at its first boot, and joins the site."
        },
        footer = {"  usher host seal --dry-run", "  usher host seal"})
public final class HostSealCommand extends SetupCommand {
    private static final String FIRST_BOOT = "usher-first-boot.service";

    @Mixin
    private Confirmation confirmation;

    @Override
    protected SetupPlan plan() {
        MachineFolders folders = folders();
        refuseOtherRoles(folders);
        SystemdUnit firstBoot = new SystemdUnit(FIRST_BOOT, programs());
        if (!firstBoot.isManaged(folders.root())) {
            throw refused(
                    "systemd does not run here, or lacks " + FIRST_BOOT,
                    "install Usher's package in a running machine");
        }
        List<SetupStep> steps = new ArrayList<>(
                DesktopKind.of(Optional.empty(), folders, programs()).join());
        steps.add(new StoppedService(new MachineService(Service.AGENT, folders, programs())));
        if (Files.exists(folders.configuration(Service.AGENT))) {
            steps.add(new SetAside(folders.configuration(Service.AGENT)));
        }
        steps.add(new MacBindings(folders.root()));
        steps.add(new ErasedIdentity(folders.root(), programs()));
        steps.add(new PrivateHooks(folders.etc("usher").resolve("first-boot.d")));
        steps.add(new Sealed(folders.etc("usher").resolve("sealed"), firstBoot));
        return new SetupPlan(steps);
    }

    /** Also after they have left, since leaving keeps their keys under another name. */
    private static void refuseOtherRoles(MachineFolders folders) {
        for (Service service : List.of(Service.BROKER, Service.GATEWAY)) {
            Path keys = folders.certificates(service);
            for (Path path : List.of(
                    folders.configuration(service),
                    new TlsDirectory(keys).authority(),
                    keys.resolveSibling(keys.getFileName() + ".old"))) {
                if (Files.exists(path)) {
                    throw refused(
                            "it is or was a " + service.word() + ", and every clone would get its keys (see " + path
                                    + ")",
                            "prepare another machine");
                }
            }
        }
    }

    private static CommandFailedException refused(String why, String toDo) {
        return new CommandFailedException(ExitCode.CONFLICT, "cannot seal this machine", why, toDo);
    }

    @Override
    protected void checkBeforehand() {
        String consequence = "deletes this machine's keys and ids, and switches it off";
        confirmation.require(
                spec(), surroundings().terminal(), consequence, "Seal this machine? That " + consequence + ".");
    }

    @Override
    protected void finish(PrintWriter out) {
        out.println();
        out.println("The template is sealed, and is switching off. Do not start it again; to update it, copy it.");
        out.println("To use it:");
        out.println("  usher pool update POOL --template DRIVER:ID --max-machines 40");
        out.flush();
        programs().run("systemctl", "poweroff", "--no-block");
    }

    /** A hook may hold the password that joins a domain, and users get desktops on every clone. */
    private record PrivateHooks(Path directory) implements SetupStep {

        @Override
        public String what() {
            return "let only root read " + directory;
        }

        @Override
        public boolean isDone() {
            return false;
        }

        @Override
        public void run() {
            try {
                Files.createDirectories(directory);
                // The owner of /etc is root.
                Files.setOwner(directory, Files.getOwner(directory.resolveSibling("..")));
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            } catch (IOException e) {
                throw WrittenConfiguration.failed(directory, e);
            }
        }
    }

    /** Last, so that only a machine without an identity counts as a template. */
    private record Sealed(Path marker, SystemdUnit firstBoot) implements SetupStep {
        @Override
        public String what() {
            return "enable " + firstBoot.name() + ", and create " + marker;
        }

        @Override
        public boolean isDone() {
            return Files.exists(marker) && firstBoot.isEnabled();
        }

        @Override
        public void run() {
            firstBoot.enable();
            try {
                Files.writeString(marker, "");
            } catch (IOException e) {
                throw WrittenConfiguration.failed(marker, e);
            }
        }
    }
}
