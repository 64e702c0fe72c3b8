package io.usher.node.cli.option;

import io.usher.node.cli.output.OutputFormat;
import picocli.CommandLine.Mixin;

/** A command that changes something and supports {@code --dry-run}, which shows the would-be result. */
public abstract class ChangeCommand extends RepeatableCommand {
    @Mixin
    private DryRunOption dryRun;

    @Override
    protected final boolean isDryRun() {
        return dryRun.isGiven();
    }

    @Override
    public OutputFormat defaultFormat() {
        return isDryRun() ? OutputFormat.TABLE : super.defaultFormat();
    }
}
