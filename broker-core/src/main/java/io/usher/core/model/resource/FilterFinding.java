package io.usher.core.model.resource;

import io.usher.core.model.AddedLater;
import java.util.List;
import java.util.Optional;

/**
 * The result of one filter for a client.
 *
 * @param folder owner of the filter; empty for the resource's own
 * @param rule id of the rule that decided; empty for the default
 * @param effect of that rule
 * @param unknown for a refusal: the facts that were unknown, and so counted against the client
 */
public record FilterFinding(
        Optional<FolderId> folder,
        Optional<String> rule,
        FilterEffect effect,
        @AddedLater(level = 7) List<CriterionKind> unknown) {

    public FilterFinding {
        unknown = List.copyOf(unknown);
    }
}
