package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.system.SystemPrograms;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** A host with xrdp, whose files setup edits. */
final class XrdpSetup implements DesktopKind {
    private final MachineFolders folders;
    private final SystemPrograms programs;
    private final XrdpFiles xrdp;
    private final SesmanFiles sesman;
    private final XrdpCodecFile codecs;
    private final PrintQueue printer;

    XrdpSetup(MachineFolders folders, SystemPrograms programs) {
        this.folders = folders;
        this.programs = programs;
        this.xrdp = new XrdpFiles(folders, programs);
        this.sesman = SesmanFiles.of(folders, programs);
        this.codecs = new XrdpCodecFile(folders);
        this.printer = new PrintQueue(folders, programs);
    }

    @Override
    public String configuration() {
        return "# Clients arrive here. The agent passes those with a ticket on to xrdp at 127.0.0.1:3390.\n";
    }

    @Override
    public List<SetupStep> join() {
        List<SetupStep> steps = new ArrayList<>(xrdp.correctKeys());
        // Before xrdp restarts: a session manager that has only just started would end on the signal to reload.
        steps.addAll(sesman.install());
        steps.addAll(EnabledXrdp.ifNeeded(folders, programs));
        steps.add(xrdp.moveAway());
        steps.addAll(settings());
        steps.add(printer.add());
        return steps;
    }

    private List<SetupStep> settings() {
        return all(
                xrdp.disableProxies(),
                xrdp.allowHelperChannel(),
                codecs.tune(),
                List.of(XrdpPamFile.of(folders).addRule()));
    }

    @Override
    public List<SetupStep> leave() {
        List<SetupStep> steps = new ArrayList<>(sesman.uninstall());
        steps.addAll(all(xrdp.restoreProxies(), xrdp.restoreKeys(), xrdp.removeHelperChannel(), codecs.restore()));
        steps.addAll(printer.remove());
        steps.add(xrdp.moveBack());
        steps.add(XrdpPamFile.of(folders).removeRule());
        return steps;
    }

    @Override
    public List<SetupStep> update(boolean isForPackage) {
        if (!Files.exists(sesman.file())) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "cannot set up this host",
                    sesman.file() + " does not exist",
                    "install xrdp, and run the command again");
        }
        return all(
                xrdp.correctKeys(),
                isForPackage ? sesman.reinstall() : sesman.install(),
                settings(),
                EnabledXrdp.ifNeeded(folders, programs),
                isForPackage ? List.of() : List.of(printer.add()));
    }

    @Override
    public List<SetupStep> undoUpdate() {
        return all(
                printer.remove(),
                xrdp.removeHelperChannel(),
                xrdp.restoreProxies(),
                xrdp.restoreKeys(),
                codecs.restore(),
                sesman.uninstall());
    }

    @SafeVarargs
    private static List<SetupStep> all(List<SetupStep>... parts) {
        List<SetupStep> steps = new ArrayList<>();
        for (List<SetupStep> part : parts) {
            steps.addAll(part);
        }
        return steps;
    }

    @Override
    public void advise(String pool, PrintWriter out) {
        out.println("The host is ready. To publish a desktop or an application:");
        out.println("  usher resource create desktop --pool " + pool);
        out.println("  usher resource create editor --kind application --command-line mousepad --pool " + pool);
        new HelperPackages(programs).report(out);
    }
}
