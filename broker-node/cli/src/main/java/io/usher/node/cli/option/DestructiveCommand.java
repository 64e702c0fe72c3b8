package io.usher.node.cli.option;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.Printer;

/** A change that destroys something, or overwrites a setting: it needs a confirmation, except in a dry run. */
public abstract class DestructiveCommand extends ChangeCommand {

    @Override
    protected final ExitCode run(BrokerClient broker, Printer printer) {
        check();
        askFirst(caution(), question());
        return change(broker, printer);
    }

    /** Refuses an invalid request before the confirmation. */
    protected void check() {}

    /** Why it needs a confirmation. */
    protected String caution() {
        return "cannot be undone";
    }

    /** The question before the change. */
    protected abstract String question();

    /** Does it. */
    protected abstract ExitCode change(BrokerClient broker, Printer printer);
}
