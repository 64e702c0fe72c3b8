package io.usher.node.api.call;

import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.command.Reply;
import io.usher.core.command.UpdateBranding;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.command.UpdateSite;
import io.usher.core.decide.SettingsDraft;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.NameForm;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Stands in for the site while a batch of changes is built: records the commands, and evaluates each against the state
 * that the earlier ones would produce. Answers synchronously, and is valid for the duration of one read.
 */
public final class DraftBroker implements ReplicatedBroker {

    private final SettingsDraft draft;
    private final List<Command> commands = new ArrayList<>();

    public DraftBroker(SettingsDraft draft) {
        this.draft = draft;
    }

    /** Returns the commands so far that were not refused. */
    public List<Command> commands() {
        return List.copyOf(commands);
    }

    @Override
    public CompletionStage<Committed> submit(Submission submission) {
        Reply reply = draft.add(submission.command());
        if (reply instanceof Answer) {
            commands.add(forTheLog(submission.command()));
        }
        BrokerView view = draft.view();
        return CompletableFuture.completedFuture(new Committed(view.applied(), view.now(), reply));
    }

    /**
     * The site, its branding and its security settings share an etag. The first change of one guards all, and a later
     * one would expect a position that exists only in the draft.
     */
    private Command forTheLog(Command command) {
        if (commands.stream().noneMatch(DraftBroker::changesSite)) {
            return command;
        }
        if (command instanceof UpdateBranding update) {
            return new UpdateBranding(Optional.empty(), update.branding());
        }
        if (command instanceof UpdateSecuritySettings update) {
            return new UpdateSecuritySettings(Optional.empty(), update.security());
        }
        return command instanceof UpdateSite update
                ? new UpdateSite(Optional.empty(), update.displayName(), update.settings())
                : command;
    }

    private static boolean changesSite(Command command) {
        return command instanceof UpdateSite
                || command instanceof UpdateBranding
                || command instanceof UpdateSecuritySettings;
    }

    @Override
    public SecondFactorPolicy secondFactorPolicy() {
        return draft.view().securitySettings().secondFactor();
    }

    @Override
    public NameForm names() {
        return draft.view().names();
    }

    @Override
    public <T> CompletionStage<ReadResult<T>> read(
            Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
        BrokerView view = draft.view();
        return CompletableFuture.completedFuture(new ReadResult<>(view.applied(), view.now(), query.apply(view)));
    }
}
