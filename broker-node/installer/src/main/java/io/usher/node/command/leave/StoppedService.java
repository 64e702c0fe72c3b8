package io.usher.node.command.leave;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.setup.MachineService;
import io.usher.node.command.setup.SetupStep;
import java.util.List;
import java.util.Optional;

/** Ends a service for good. */
record StoppedService(MachineService service) implements SetupStep {

    @Override
    public String what() {
        return "stop " + service.unit().name() + " for good";
    }

    /** Whatever runs it without systemd would start it again, so it is not ended from here. */
    @Override
    public void check() {
        Optional<ProcessHandle> running = service.isManaged()
                ? Optional.empty()
                : ProcessHandle.allProcesses().filter(this::isService).findFirst();
        if (running.isPresent()) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "the " + service.service().word() + " is still running, as process "
                            + running.get().pid(),
                    "systemd does not manage it on this machine",
                    "stop it for good, and run the command again");
        }
    }

    private boolean isService(ProcessHandle process) {
        List<String> arguments = process.info().arguments().map(List::of).orElse(List.of());
        String configuration =
                service.folders().configuration(service.service()).toString();
        return arguments.contains(service.service().command())
                && (arguments.contains(configuration) || arguments.contains("--config=" + configuration));
    }

    @Override
    public boolean isDone() {
        return !service.isManaged();
    }

    @Override
    public void run() {
        service.unit().disable();
    }
}
