package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.config.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Enables and starts a service, and waits until it is ready. */
public final class StartService implements SetupStep {
    private static final int CONNECT_MILLIS = 1_000;

    private final MachineService service;
    private final String goal;
    private final Supplier<Optional<String>> missing;

    /**
     * Creates the step.
     *
     * @param goal what the service does when it is ready, as in "it votes"
     * @param missing what it still lacks for that; empty when it does its work
     */
    public StartService(MachineService service, String goal, Supplier<Optional<String>> missing) {
        this.service = service;
        this.goal = goal;
        this.missing = missing;
    }

    /** Connects instead of trying to take the port, which could take it from a gateway that is starting. */
    public static Optional<String> notListening(Address listen) {
        try (Socket probe = new Socket()) {
            probe.connect(
                    new InetSocketAddress(listen.isWildcard() ? "127.0.0.1" : listen.host(), listen.port()),
                    CONNECT_MILLIS);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("nothing is listening on " + listen);
        }
    }

    @Override
    public String what() {
        return "start " + service.unit().name() + ", enable it at boot, and wait until " + goal;
    }

    @Override
    public List<String> details() {
        return service.isManaged() ? List.of() : List.of(service.command());
    }

    @Override
    public boolean isDone() {
        return (!service.isManaged() || service.isRunning()) && missing.get().isEmpty();
    }

    @Override
    public void run() {
        if (!service.isManaged()) {
            throw new CommandFailedException(
                    ExitCode.PARTLY_DONE,
                    "the service is set up but not running",
                    "systemd does not manage the service on this machine",
                    "start '" + service.command() + "' and run this command again");
        }
        if (!service.isRunning()) {
            service.start();
        }
        await();
    }

    private void await() {
        StepDeadline deadline = new StepDeadline();
        Optional<String> why = missing.get();
        while (why.isPresent()) {
            Optional<String> failure = service.unit().failure();
            if (failure.isPresent() || deadline.isOver()) {
                throw new CommandFailedException(
                        ExitCode.PARTLY_DONE,
                        service.unit().name() + " is not ready",
                        failure.orElse(why.get() + "; its log ends with: "
                                + service.unit().lastLogLines()),
                        "correct this and run the command again; it resumes where it stopped");
            }
            deadline.pause();
            why = missing.get();
        }
    }
}
