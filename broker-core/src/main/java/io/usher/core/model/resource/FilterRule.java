package io.usher.core.model.resource;

import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import java.util.List;
import java.util.stream.Stream;

/**
 * One rule of a {@link Filter}: its criteria, and its effect on clients that meet them.
 *
 * @param id names it within its filter; 1 to 63 characters of a-z, 0-9, and inside also '-' and '.'
 * @param effect for clients that meet every criterion
 * @param criteria at most {@link #MAX_CRITERIA}; without any the rule matches every client
 */
public record FilterRule(String id, FilterEffect effect, List<Criterion> criteria) {

    /** Most criteria of one rule. */
    public static final int MAX_CRITERIA = 16;

    public FilterRule {
        Identifier.require("rule id", id);
        criteria = List.copyOf(criteria);
        Range.require("number of criteria in a rule", criteria.size(), 0, MAX_CRITERIA);
    }

    boolean isAbout(FilterFacts facts) {
        return criteria.stream().allMatch(criterion -> criterion.isMetBy(facts, effect));
    }

    /** The unknown facts that keep it undecided; none if a known fact already rules it out. */
    Stream<CriterionKind> unknownIn(FilterFacts facts) {
        boolean isOpen =
                criteria.stream().allMatch(criterion -> criterion.isUnknown(facts) || criterion.isMetBy(facts, effect));
        return criteria.stream()
                .filter(criterion -> isOpen && criterion.isUnknown(facts))
                .map(Criterion::kind);
    }
}
