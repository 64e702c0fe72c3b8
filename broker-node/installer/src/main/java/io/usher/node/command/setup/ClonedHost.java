package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.enrollment.KeyOwner;
import java.io.IOException;

/** Whether this machine has the key of a host that it was cloned from. */
public record ClonedHost(MachineFolders folders) {

    private KeyOwner owner() {
        return new KeyOwner(folders.root(), folders.certificates(Service.AGENT));
    }

    public boolean isClone() {
        try {
            return owner().isAnotherMachine();
        } catch (IOException e) {
            throw WrittenConfiguration.failed(owner().directory(), e);
        }
    }

    /** The site would take a clone for the original. */
    void refuse() {
        if (isClone()) {
            throw new CommandFailedException(ExitCode.CONFLICT, "cannot join", owner().problem(), owner().advice());
        }
    }
}
