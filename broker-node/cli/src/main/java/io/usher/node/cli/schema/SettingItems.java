package io.usher.node.cli.schema;

import com.google.common.base.Splitter;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.util.Durations;
import io.usher.node.config.DurationText;
import io.usher.node.config.option.RawValue;
import io.usher.node.wire.RuleText;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.DomainAlias;
import io.usher.proto.v1.FilterRule;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.ScheduledMinimum;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Elements of a list as options take them, {@code zone=east}, whichever way a file has them: in a list, as keys with
 * values, or in one text with commas. A list item in quotes is one element, whatever it contains.
 */
final class SettingItems {

    private static final Pattern NEXT_STEP = Pattern.compile(",\\s*+(?=-?\\d[0-9dhms]*+=[a-zA-Z-]++\\s*+(?:[:,]|$))");

    /** A comma after a number of hosts, as opposed to one between days. */
    private static final Pattern NEXT_MINIMUM = Pattern.compile("(?<=\\d)\\s*+,");

    private final SettingKey setting;
    private final Consumer<String> doubts;

    /** @param doubts is told why a valid element may have been meant otherwise */
    SettingItems(SettingKey setting, Consumer<String> doubts) {
        this.setting = setting;
        this.doubts = doubts;
    }

    /** Each element as the text that an option takes, or as the whole message. */
    List<Object> of(RawValue raw) {
        if (raw instanceof RawValue.Items list) {
            return list.items().stream().flatMap(item -> element(item).stream()).toList();
        }
        return raw instanceof RawValue.Scalar scalar ? split(scalar.text()) : pairs((RawValue.Entries) raw);
    }

    private List<Object> element(RawValue item) {
        if (item instanceof RawValue.Scalar scalar) {
            boolean isOne = scalar.isQuoted() && !setting.holds(FilterRule.getDescriptor());
            return isOne ? one(scalar.text()) : split(scalar.text());
        }
        if (item instanceof RawValue.Entries entries) {
            boolean isWhole = setting.holds(Schedule.Step.getDescriptor())
                    && entries.entries().containsKey("action");
            return isWhole ? List.of(step(entries)) : pairs(entries);
        }
        throw new IllegalArgumentException("expected a single value as each list item, found " + item.found());
    }

    private List<Object> one(String text) {
        if (setting.holds(Schedule.Step.getDescriptor()) && looksLikeSteps(text)) {
            doubts.accept("'" + text + "' may be one step or several; give each step a line of its own, or write one"
                    + " as {offset: ..., action: message, text: '...'}");
        }
        return List.of(text);
    }

    /** Whether a text continues with another step after a comma. */
    static boolean looksLikeSteps(String text) {
        return NEXT_STEP.matcher(text).find();
    }

    /** Rules, steps and minimums may contain commas, so they end only where the next one begins. */
    private List<Object> split(String text) {
        if (setting.holds(FilterRule.getDescriptor())) {
            return List.copyOf(RuleText.parseAll(
                    text,
                    name -> doubts.accept("'" + name + "' may be one name or several; separate names with |, or put"
                            + " one that contains a comma in double quotes")));
        }
        if (setting.holds(ScheduledMinimum.getDescriptor())) {
            return List.copyOf(Splitter.on(NEXT_MINIMUM).trimResults().splitToList(text));
        }
        Splitter splitter = setting.holds(Schedule.Step.getDescriptor()) ? Splitter.on(NEXT_STEP) : Splitter.on(',');
        return List.copyOf(splitter.trimResults().splitToList(text));
    }

    private List<Object> pairs(RawValue.Entries entries) {
        if (setting.field().getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            throw new IllegalArgumentException("expected a list, found " + entries.found());
        }
        List<Object> items = new ArrayList<>();
        entries.entries().forEach((key, value) -> items.addAll(pair(key, text(key, value))));
        return items;
    }

    private List<Object> pair(String key, String value) {
        if (setting.holds(FilterRule.getDescriptor())) {
            return split(key + ": " + value);
        }
        if (setting.holds(Schedule.Step.getDescriptor()) && key.contains("=")) {
            // YAML takes '-10m=message: We close.' for a key with a value.
            return split(key + ":" + value);
        }
        if (setting.holds(DomainAlias.getDescriptor()) && !value.isEmpty()) {
            // Either name may contain an equals sign.
            return List.of(
                    DomainAlias.newBuilder().setAlias(key).setDomain(value).build());
        }
        return one(key + "=" + value);
    }

    private static String text(String key, RawValue value) {
        if (value instanceof RawValue.Scalar scalar) {
            return scalar.text();
        }
        throw new IllegalArgumentException("expected one value for " + key + ", found " + value.found());
    }

    /** A message for users may have a title, which no option takes. */
    private static Message step(RawValue.Entries entries) {
        Schedule.Step.Builder step = Schedule.Step.newBuilder();
        for (Map.Entry<String, RawValue> entry : entries.entries().entrySet()) {
            String text = text(entry.getKey(), entry.getValue());
            switch (entry.getKey()) {
                case "offset" -> step.setOffset(Durations.fromMillis(offset(text)));
                case "action" ->
                    step.setAction(Schedule.Action.valueOf(SettingReader.word(
                                    new SettingKey(Schedule.Step.getDescriptor().findFieldByName("action")), text)
                            .getName()));
                case "title" -> step.setTitle(text);
                case "text" -> step.setText(text);
                default ->
                    throw new IllegalArgumentException(
                            "expected offset, action, title or text, found '" + entry.getKey() + "'");
            }
        }
        return step.build();
    }

    private static long offset(String text) {
        boolean isBefore = text.startsWith("-");
        long millis = DurationText.parse(isBefore ? text.substring(1) : text).toMillis();
        return isBefore ? -millis : millis;
    }
}
