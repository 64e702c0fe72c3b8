package io.usher.core.model.resource;

import io.usher.core.model.Range;
import io.usher.core.model.broker.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Access rules of a resource or a folder: the first rule that matches the client decides, otherwise the default.
 *
 * @param rules in order of evaluation, at most {@link #MAX_RULES} with different ids
 * @param otherwise effect for clients that no rule matches
 */
public record Filter(List<FilterRule> rules, FilterEffect otherwise) {

    /** Most rules of one filter. */
    public static final int MAX_RULES = 64;
    /** Maximum objects in all rules of one filter, which bounds the cost of an assignment. */
    public static final int MAX_OBJECTS = 1_024;

    /** Admits every user, without a rule as the reason. */
    public static final Filter NONE = new Filter(List.of(), FilterEffect.ALLOW);

    public Filter {
        rules = List.copyOf(rules);
        Range.require("number of rules in a filter", rules.size(), 0, MAX_RULES);
        if (rules.stream().map(FilterRule::id).distinct().count() != rules.size()) {
            throw new IllegalArgumentException("rules must have different ids, found "
                    + rules.stream().map(FilterRule::id).toList());
        }
        int objects = rules.stream()
                .flatMap(rule -> rule.criteria().stream())
                .mapToInt(criterion -> criterion.objects().size())
                .sum();
        Range.require("number of objects in a filter", objects, 0, MAX_OBJECTS);
    }

    /** The rule that decides about a client; empty when none matches and the default decides. */
    public Optional<FilterRule> ruleFor(FilterFacts facts) {
        return rules.stream().filter(rule -> rule.isAbout(facts)).findFirst();
    }

    /**
     * Decides about a client.
     *
     * @param owner the folder that has this filter; empty for a resource
     */
    public FilterFinding findingFor(FilterFacts facts, Optional<FolderId> owner) {
        Optional<FilterRule> rule = ruleFor(facts);
        FilterEffect effect = rule.map(FilterRule::effect).orElse(otherwise);
        List<CriterionKind> unknown = effect == FilterEffect.ALLOW
                ? List.of()
                : rules.stream()
                        .limit(rule.map(found -> rules.indexOf(found) + 1).orElse(rules.size()))
                        .flatMap(asked -> asked.unknownIn(facts))
                        .distinct()
                        .toList();
        return new FilterFinding(owner, rule.map(FilterRule::id), effect, unknown);
    }

    /** The time zones that its rules name, with repetitions. */
    public Stream<String> zones() {
        return windows().flatMap(window -> window.zone().stream());
    }

    /** The feature level at which a command may contain it. */
    public FeatureLevel needs() {
        return windows().map(TimeWindow::needs).max(FeatureLevel::compareTo).orElse(FeatureLevel.FIRST);
    }

    private Stream<TimeWindow> windows() {
        return rules.stream().flatMap(rule -> rule.criteria().stream()).flatMap(Criterion::windows);
    }
}
