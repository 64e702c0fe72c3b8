package io.usher.node.command.setup;

import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.system.SystemPrograms;
import io.usher.node.command.system.SystemdUnit;

/** A service of Usher on this machine. */
public record MachineService(Service service, MachineFolders folders, SystemPrograms programs) {

    public SystemdUnit unit() {
        return new SystemdUnit("usher-" + service.word() + ".service", programs);
    }

    /** Whether systemd has it. Containers and some distributions have another way to run services. */
    public boolean isManaged() {
        return unit().isManaged(folders.root());
    }

    /** Whether it starts with the machine, and runs with the configuration that is there now. */
    boolean isRunning() {
        return unit().isEnabled() && unit().isRunningWith(folders.configuration(service));
    }

    /** Returns at once, since a broker counts as started only when it serves. */
    void start() {
        unit().enable();
        unit().restart(false);
    }

    /** The command that runs it where nothing else does. */
    String command() {
        return "usher " + service.command() + " --config " + folders.configuration(service);
    }
}
