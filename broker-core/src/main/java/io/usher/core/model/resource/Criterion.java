package io.usher.core.model.resource;

import io.usher.core.model.AddressRange;
import io.usher.core.model.NamePattern;
import io.usher.core.model.Range;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.UserName;
import java.util.List;

/**
 * One condition of a filtering rule. It is met when one of its objects matches the client's data, or, negated, when
 * none does. Missing data matches no object.
 *
 * @param objects 1 to {@link #MAX_OBJECTS}, in the form that the kind requires
 */
public record Criterion(CriterionKind kind, boolean negated, List<String> objects) {

    /** Most objects of one criterion. */
    public static final int MAX_OBJECTS = 256;

    public Criterion {
        objects = List.copyOf(objects);
        Range.require("number of objects in a criterion", objects.size(), 1, MAX_OBJECTS);
        for (String object : objects) {
            requireForm(kind, object);
        }
    }

    /** Whether a matching object can only take access away, in a rule with this effect. */
    public boolean restricts(FilterEffect effect) {
        return negated != (effect == FilterEffect.DENY);
    }

    /** Whether the client meets the criterion of a rule with this effect. */
    public boolean isMetBy(FilterFacts facts, FilterEffect effect) {
        return negated != objects.stream().anyMatch(object -> isAs(object, facts, effect));
    }

    private boolean isAs(String object, FilterFacts facts, FilterEffect effect) {
        return switch (kind) {
            case USER -> facts.user().equals(facts.names().user(object));
            case GROUP -> facts.groups().contains(object, restricts(effect));
            case CLIENT_NAME -> isAs(object, facts.client().name());
            case CLIENT_OS -> isAs(object, facts.client().operatingSystem());
            case CLIENT_ADDRESS ->
                new AddressRange(object).contains(facts.client().address());
            case GATEWAY -> isAs(object, facts.client().gateway());
            case TIME -> new TimeWindow(object).contains(facts.now());
        };
    }

    /** Missing data matches no pattern, not even one that matches every text. */
    private static boolean isAs(String pattern, String actual) {
        return !actual.isEmpty() && new NamePattern(pattern).matches(actual);
    }

    private static void requireForm(CriterionKind kind, String object) {
        switch (kind) {
            case USER -> new UserName(object);
            case GROUP -> new GroupName(object);
            case CLIENT_NAME, CLIENT_OS, GATEWAY -> new NamePattern(object);
            case CLIENT_ADDRESS -> new AddressRange(object);
            case TIME -> new TimeWindow(object);
        }
    }
}
