package io.usher.node.command.setup;

import io.usher.node.command.system.SystemPrograms;
import io.usher.node.command.system.SystemdUnit;
import java.util.List;

/** Lets xrdp start at boot. Debian's package does that itself, but Red Hat's does not. */
record EnabledXrdp(SystemdUnit unit) implements SetupStep {

    /** Nothing if it is enabled, or systemd does not manage it. */
    static List<SetupStep> ifNeeded(MachineFolders folders, SystemPrograms programs) {
        SystemdUnit unit = new SystemdUnit("xrdp.service", programs);
        return unit.isManaged(folders.root()) && !unit.isEnabled() ? List.of(new EnabledXrdp(unit)) : List.of();
    }

    @Override
    public String what() {
        return "enable " + unit.name();
    }

    @Override
    public boolean isDone() {
        return unit.isEnabled();
    }

    @Override
    public void run() {
        unit.enable();
    }
}
