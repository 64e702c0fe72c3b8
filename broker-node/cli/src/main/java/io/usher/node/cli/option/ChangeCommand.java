package io.usher.node.cli.option;

import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.OutputFormat;
import picocli.CommandLine.Mixin;

/** A command that changes something and supports {@code --dry-run}, which shows the would-be result. */
public abstract class ChangeCommand extends RepeatableCommand {
    @Mixin
    private DryRunOption dryRun;

    @Mixin
    private Confirmation confirmation;

    private final ChangeReview review = new ChangeReview(this);

    @Override
    final BrokerClient reviewed(BrokerClient broker) {
        return broker.reviewedBy(review);
    }

    final Confirmation confirmation() {
        return confirmation;
    }

    /**
     * Has the next change confirmed, whatever its consequences, unless this is a dry run.
     *
     * @param caution what the command does that needs a confirmation, as in "cannot be undone"
     */
    protected final void askFirst(String caution, String question) {
        if (!isDryRun() && confirmation.mustAsk(spec(), surroundings().terminal(), caution)) {
            review.askFirst(question);
        }
    }

    @Override
    protected final boolean isDryRun() {
        return dryRun.isGiven();
    }

    @Override
    public OutputFormat defaultFormat() {
        return isDryRun() ? OutputFormat.TABLE : super.defaultFormat();
    }
}
