package io.usher.node.cli.schema;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.output.RouteText;
import io.usher.node.cli.output.Wording;
import io.usher.node.config.DurationText;
import io.usher.node.wire.RuleText;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.ClientZone;
import io.usher.proto.v1.CounterWeights;
import io.usher.proto.v1.CustomCounter;
import io.usher.proto.v1.DomainAlias;
import io.usher.proto.v1.FilterRule;
import io.usher.proto.v1.Label;
import io.usher.proto.v1.Route;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.ScheduledMinimum;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes values of the API so that {@link SettingReader} reads the same: as texts, numbers, lists and maps. */
public final class SettingWriter {

    private SettingWriter() {}

    /** The value as a file has it. */
    public static Object write(SettingKey key, Object value) {
        if (value instanceof List<?> list) {
            return together(list.stream().map(item -> one(key, item)).toList());
        }
        return one(key, value);
    }

    /** The value on one line, for people. */
    public static String text(SettingKey key, Object value) {
        return value instanceof java.util.Optional<?> ? "" : text(write(key, value));
    }

    /** The elements of a list, each on one line; none for another value. */
    public static List<String> items(SettingKey key, Object value) {
        return value instanceof List<?> list
                ? list.stream().map(item -> text(key, List.of(item))).toList()
                : List.of();
    }

    /** What {@link #write} gave, on one line. */
    public static String text(Object written) {
        if (written instanceof List<?> list) {
            return list.stream().map(SettingWriter::text).collect(Collectors.joining(", "));
        }
        if (written instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> entry.getKey() + ": " + text(entry.getValue()))
                    .collect(Collectors.joining(", "));
        }
        return String.valueOf(written);
    }

    /**
     * Keys with values are shorter to read than a list of them; rules and steps have an order, and may repeat a key.
     */
    private static Object together(List<Object> items) {
        Map<Object, Object> all = new LinkedHashMap<>();
        for (Object item : items) {
            if (!(item instanceof Pair pair) || all.put(pair.key(), pair.value()) != null) {
                return items.stream()
                        .map(element -> element instanceof Pair pair ? pair.key() + "=" + pair.value() : element)
                        .toList();
            }
        }
        return items.isEmpty() ? items : all;
    }

    private record Pair(String key, Object value) {}

    private static Object one(SettingKey key, Object value) {
        if (value instanceof EnumValueDescriptor word) {
            return Wording.word(word);
        }
        if (value instanceof Boolean isOn && key.declared().getWordsCount() > 0) {
            return key.declared().getWords(isOn ? 1 : 0);
        }
        if (value instanceof Message message) {
            return message(key, message);
        }
        boolean isName = value instanceof String && key.isReference();
        return isName ? Wording.id((String) value) : value;
    }

    private static Object message(SettingKey key, Message value) {
        if (value instanceof Duration time) {
            return Durations.toMillis(time) == 0 && !key.declared().getZero().isEmpty()
                    ? key.declared().getZero()
                    : duration(time);
        }
        if (value instanceof Timestamp time) {
            return Timestamps.toString(time);
        }
        if (value instanceof CounterWeights weights) {
            return weights(weights);
        }
        if (value instanceof Label label) {
            return new Pair(label.getKey(), label.getValue());
        }
        if (value instanceof ClientZone zone) {
            return new Pair(zone.getNetwork(), zone.getZone());
        }
        if (value instanceof DomainAlias alias) {
            return new Pair(alias.getAlias(), alias.getDomain());
        }
        if (value instanceof CustomCounter counter) {
            return new Pair(counter.getName(), counter.getWeight());
        }
        if (value instanceof ScheduledMinimum minimum) {
            return new Pair(minimum.getWindow(), minimum.getHosts());
        }
        return ordered(value);
    }

    private static Object ordered(Message value) {
        if (value instanceof Route route) {
            return RouteText.of(List.of(route));
        }
        if (value instanceof FilterRule rule) {
            String[] parts = RuleText.of(rule).split(": ", 2);
            return Map.of(parts[0], parts[1]);
        }
        if (value instanceof Schedule.Step step) {
            return step(step);
        }
        throw new IllegalStateException(
                "no file has a " + value.getDescriptorForType().getFullName());
    }

    private static Map<String, Object> weights(CounterWeights weights) {
        Map<String, Object> all = new LinkedHashMap<>();
        weights.getAllFields().forEach((counter, weight) -> all.put(counter.getName(), weight));
        return all;
    }

    private static Object step(Schedule.Step step) {
        String action = Wording.word(step.getAction());
        if (step.getTitle().isEmpty() && !SettingItems.looksLikeSteps(step.getText())) {
            return Map.of(
                    duration(step.getOffset()), step.getText().isEmpty() ? action : action + ":" + step.getText());
        }
        Map<String, Object> parts = new LinkedHashMap<>();
        parts.put("offset", duration(step.getOffset()));
        parts.put("action", action);
        parts.put("title", step.getTitle());
        parts.put("text", step.getText());
        return parts;
    }

    private static String duration(Duration time) {
        java.time.Duration span = java.time.Duration.ofMillis(Durations.toMillis(time));
        return span.isNegative() ? "-" + DurationText.format(span.negated()) : DurationText.format(span);
    }
}
