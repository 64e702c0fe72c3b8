package io.usher.node.cli.output;

import io.usher.node.config.DurationText;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.Site;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Values of the audit trail as people read them. The hash chain covers the values as brokers wrote them, with times in
 * milliseconds, so they are formatted here. Times are recognized by field name, so that a user's text is never mistaken
 * for one.
 */
public final class AuditText {

    /** Fields that hold a moment, in milliseconds since 1970. */
    static final Set<String> MOMENTS =
            Set.of("at", "begins", "enrollUntil", "occurrence", "once", "removed", "since", "start", "time", "until");

    /**
     * Fields that hold a span: the settings of that type, and those that the core calls otherwise or keeps to itself.
     */
    static final Set<String> SPANS = Stream.concat(
                    Stream.of(
                                    Site.getDescriptor(),
                                    SecuritySettings.getDescriptor(),
                                    Pool.getDescriptor(),
                                    Host.getDescriptor(),
                                    Resource.getDescriptor())
                            .flatMap(type -> SettingKey.of(type).stream())
                            .filter(key -> key.holds(com.google.protobuf.Duration.getDescriptor()))
                            .map(key -> key.field().getJsonName()),
                    Stream.of("failbackAfter", "hold", "holdTime", "lasting", "offset", "standInAfter"))
            .collect(Collectors.toUnmodifiableSet());

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");
    private static final Pattern SPAN = Pattern.compile("(-?)(\\d{1,15})ms");
    private static final Pattern INNER = Pattern.compile("(?<=[{ ])([A-Za-z]+)=([^ ,\\]}]*)(?=[ }])");

    private AuditText() {}

    /** The value of a field; one with parts has them in braces, each with its name. */
    public static String of(String field, String value) {
        String name = field.substring(field.lastIndexOf('.') + 1);
        return MOMENTS.contains(name) || SPANS.contains(name)
                ? worded(name, value)
                : INNER.matcher(value).replaceAll(AuditText::inner);
    }

    private static String inner(MatchResult part) {
        return Matcher.quoteReplacement(part.group(1) + "=" + worded(part.group(1), part.group(2)));
    }

    private static String worded(String name, String value) {
        Matcher span = SPAN.matcher(value);
        if (SPANS.contains(name) && span.matches()) {
            return span.group(1) + DurationText.format(Duration.ofMillis(Long.parseLong(span.group(2))));
        }
        return MOMENTS.contains(name) && NUMBER.matcher(value).matches() ? moment(Long.parseLong(value)) : value;
    }

    /** To the second, as in the other columns. */
    private static String moment(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
