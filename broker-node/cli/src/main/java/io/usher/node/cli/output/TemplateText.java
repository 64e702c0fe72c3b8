package io.usher.node.cli.output;

import io.usher.proto.v1.CheckTemplateResponse;
import io.usher.proto.v1.ClonedMachine;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.TemplateStatus;
import io.usher.proto.v1.TemplateVersion;
import java.util.ArrayList;
import java.util.List;

/** The templates of pools and the clones of hosts as text. */
public final class TemplateText {
    private TemplateText() {}

    /** As in {@code version 2 (kvm1:debian-2)}. */
    public static String of(TemplateVersion version) {
        return "version " + version.getNumber() + " (" + version.getTemplate() + ")";
    }

    /** The lines that follow a pool's settings; none if it neither has a template nor machines from one. */
    public static List<String> status(Pool pool) {
        TemplateStatus status = pool.getTemplateStatus();
        if (pool.getTemplate().isEmpty() && status.getMachineCount() == 0) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of(""));
        if (status.hasCurrent()) {
            lines.add("Current:  " + of(status.getCurrent()) + failure(status.getCurrent()));
        }
        if (status.hasTrial()) {
            lines.add("On trial: " + of(status.getTrial()) + failure(status.getTrial()));
        }
        if (status.hasRollback()) {
            lines.add("Rollback: " + of(status.getRollback()));
        }
        lines.add("Machines: " + status.getMachineCount()
                + (pool.getTemplate().isEmpty() ? "" : " of at most " + pool.getMaxMachines())
                + (status.getOutdatedCount() > 0 ? ", " + status.getOutdatedCount() + " outdated" : "")
                + (status.getReleasedCount() > 0 ? ", " + status.getReleasedCount() + " released by the owner" : ""));
        status.getWarningsList()
                .forEach(warning -> lines.add("warning: " + Cell.of(warning).text()));
        return List.copyOf(lines);
    }

    /** What happens to the machines of a pool that has been rolled back to a version. */
    public static String rollback(Pool pool, TemplateVersion version) {
        return pool.getTemplateStatus().hasTrial()
                ? "The pool tries one clone of " + of(version) + ". If that works, it replaces its other machines as"
                        + " they become empty, except those with users' files."
                : "The trial ends, and its clone is deleted. The machines of " + of(version) + " stay.";
    }

    /** A paused version has a warning instead. */
    private static String failure(TemplateVersion version) {
        return version.hasFailure() && !version.getPaused()
                ? "; its latest clone failed: "
                        + Cell.of(version.getFailure().getReason()).text()
                : "";
    }

    public static List<String> of(CheckTemplateResponse check) {
        List<String> lines = new ArrayList<>();
        String subject = "Template " + check.getTemplate();
        String broker = Wording.id(check.getHeader().getBroker());
        lines.add(subject + (check.getProblemsCount() == 0 ? " has passed" : " has failed") + " the check on broker "
                + broker + ".");
        check.getProblemsList()
                .forEach(problem -> lines.add("  " + Cell.of(problem).text()));
        if (check.getUnknownMachinesCount() > 0) {
            lines.add("This site has created machines that no host has. Delete them on the hypervisor once"
                    + " nobody needs their files:");
            check.getUnknownMachinesList()
                    .forEach(machine -> lines.add("  " + Cell.of(machine).text()));
        }
        return lines;
    }

    /** The machine of a host, as in {@code kvm1:lab-001-5f0c2a9e (version 2, personal)}; empty without one. */
    public static String machine(Host host) {
        if (!host.getPower().hasClonedMachine()) {
            return host.getMachine();
        }
        ClonedMachine clone = host.getPower().getClonedMachine();
        return (clone.getMachine() + " (version " + clone.getVersion() + (clone.getPersonal() ? ", personal" : "")
                        + (clone.getFailed() ? ", failed" : "") + ")")
                .strip();
    }
}
