package io.usher.node.command.leave;

import io.usher.client.CallFailedException;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.setup.MachineFolders;
import io.usher.node.command.setup.OwnHostEntry;
import io.usher.node.command.setup.PresentConfiguration;
import io.usher.node.command.setup.SetupStep;
import io.usher.node.command.setup.StepDeadline;
import java.util.Optional;

/** Waits until the site has lost this host, and removes it. Leaves that to an administrator if it cannot ask. */
final class RemovedHost implements SetupStep {
    private final OwnHostEntry host;
    private final Optional<String> id;
    private Optional<String> obstacle = Optional.empty();

    RemovedHost(MachineFolders folders) {
        this.host = new OwnHostEntry(folders);
        this.id = PresentConfiguration.ofAgent(folders)
                .map(config -> config.host().id());
    }

    @Override
    public String what() {
        return "remove " + id.map(known -> "host " + known).orElse("this host")
                + " from the site, once it is marked lost";
    }

    @Override
    public boolean isDone() {
        return false;
    }

    @Override
    public void run() {
        if (id.isEmpty()) {
            obstacle = Optional.of("the agent's configuration or certificates cannot be read");
            return;
        }
        StepDeadline deadline = new StepDeadline();
        while (isStillUp()) {
            if (deadline.isOver()) {
                throw new CommandFailedException(
                        ExitCode.PARTLY_DONE,
                        "cannot remove host " + id.get(),
                        "the site still reports it as up",
                        "stop its agent, and run the command again");
            }
            deadline.pause();
        }
    }

    /** Tries to remove it. */
    private boolean isStillUp() {
        try {
            return !host.isRemoved();
        } catch (CallFailedException e) {
            obstacle = Optional.of((e.isTransient() ? "no broker serves this host" : "the site refuses") + " ("
                    + e.details().decisive().reason().orElse("no connection") + ")");
        } catch (CommandFailedException e) {
            obstacle = Optional.of("the agent's certificates cannot be used");
        }
        return false;
    }

    @Override
    public Optional<String> leftToDo() {
        return obstacle.map(why -> why + "; if the site still exists, have an administrator run 'usher host remove "
                + id.orElse("HOST") + "'");
    }
}
