package io.usher.core.model.resource;

import io.usher.core.model.AddressRange;
import io.usher.core.model.NamePattern;
import io.usher.core.model.NetworkAddress;
import io.usher.core.model.Range;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import java.util.List;
import java.util.stream.Stream;

/**
 * One condition of a filtering rule. It is met when one of its objects matches the client's data, or, negated, when
 * none does. If that data is unknown, it counts against the client: it is met in a rule that denies, and not in one
 * that allows. Below feature level 7, unknown data only matches no object.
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
        return isUnknown(facts)
                ? effect == FilterEffect.DENY
                : negated != objects.stream().anyMatch(object -> isAs(object, facts, effect));
    }

    /** Whether the request lacks what it takes to decide. A request without a gateway is known to be direct. */
    boolean isUnknown(FilterFacts facts) {
        ClientInfo client = facts.client();
        return facts.unknownDenies()
                && switch (kind) {
                    case USER, GATEWAY -> false;
                    case GROUP -> facts.requester().groupsUnknown();
                    case CLIENT_NAME -> client.name().isEmpty();
                    case CLIENT_OS -> client.operatingSystem().isEmpty() || needsVersion(client.operatingSystem());
                    case CLIENT_ADDRESS ->
                        NetworkAddress.parse(client.address()).isEmpty();
                    case TIME -> lacksOffset(facts);
                };
    }

    /** A browser says "Windows" without a version, which cannot decide about "windows 7*". */
    private boolean needsVersion(String system) {
        return system.indexOf(' ') < 0
                && objects.stream().noneMatch(object -> isAs(object, system))
                && objects.stream()
                        .anyMatch(object -> object.length() > system.length()
                                && isAs(object.substring(0, system.length()), system));
    }

    private boolean lacksOffset(FilterFacts facts) {
        List<UtcOffset> offsets = facts.requester().offsets();
        return windows().anyMatch(window -> !window.hasOffset(offsets))
                && windows().noneMatch(window -> window.contains(facts.now(), offsets));
    }

    /** Its objects if they are times, otherwise none. */
    public Stream<TimeWindow> windows() {
        return kind == CriterionKind.TIME ? objects.stream().map(TimeWindow::new) : Stream.empty();
    }

    private boolean isAs(String object, FilterFacts facts, FilterEffect effect) {
        return switch (kind) {
            case USER -> facts.isUser(object, restricts(effect));
            case GROUP -> facts.groups().contains(object, restricts(effect));
            case CLIENT_NAME -> isAs(object, facts.client().name());
            case CLIENT_OS -> isAs(object, facts.client().operatingSystem());
            case CLIENT_ADDRESS ->
                new AddressRange(object).contains(facts.client().address());
            case GATEWAY -> isAs(object, facts.client().gateway());
            case TIME ->
                new TimeWindow(object).contains(facts.now(), facts.requester().offsets());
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
