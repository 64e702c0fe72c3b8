package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AssignSession;
import io.usher.core.event.Event.DecisionRecorded;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.resource.FilterFinding;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.Resource;
import java.util.List;
import java.util.Optional;

/** Every decision names the filtering rule that the naive matcher finds, and goes as that rule says. */
final class RulesAreAskedInOrder implements Invariant {

    @Override
    public void check(Transition t) {
        for (DecisionRecorded recorded : t.events(DecisionRecorded.class)) {
            if (recorded.decision().rule() == DecisionRule.REFUSED) {
                continue;
            }
            AssignSession command = t.asked().orElseThrow();
            Resource resource = t.before().resources().stream()
                    .filter(found -> found.id().equals(command.resource()))
                    .findFirst()
                    .orElseThrow();
            List<FilterFinding> filters = recorded.decision().filters();
            Optional<String> explained =
                    filters.isEmpty() ? Optional.empty() : Optional.of(text(filters.get(filters.size() - 1)));
            assertThat(explained)
                    .isEqualTo(NaiveAccess.lastWord(
                            t.before(), resource, command, t.outcome().time().epochMillis()));
        }
    }

    private static String text(FilterFinding finding) {
        return finding.folder().map(FolderId::value).orElse("") + "/"
                + finding.rule().orElse("-") + ": " + finding.effect();
    }
}
