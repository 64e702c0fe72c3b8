package io.usher.node.api.audit;

import com.google.common.base.Enums;
import io.usher.core.model.LogTime;
import io.usher.core.model.Spans;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.resource.FilterRule;
import io.usher.core.model.schedule.ScheduleStep;
import io.usher.core.state.encoding.RecordText;
import io.usher.node.api.audit.StoredValue.Parts;
import io.usher.node.api.audit.StoredValue.Text;
import io.usher.node.wire.EnumWords;
import io.usher.node.wire.RuleText;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.FilterEffect;
import io.usher.proto.v1.FilterRule.Criterion;
import io.usher.proto.v1.SettingDeclaration;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the values of audit entries as forms and options take them. */
final class AuditValues {
    private static final String NONE = "none";
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,15}(ms)?");
    private static final Pattern TIME_STEP = Pattern.compile("(-?\\d{1,15}) s$");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private AuditValues() {}

    static String of(AuditedField field, StoredValue value) {
        Optional<SettingDeclaration> declared = field.setting().map(SettingKey::declared);
        String text = field.isList()
                ? value.items().stream()
                        .map(item -> single(field, item))
                        .collect(Collectors.joining(
                                field.type() == FilterRule.class || field.type() == ScheduleStep.class ? "\n" : ", "))
                : single(field, value);
        if (text.isEmpty()) {
            return unset(field, declared.map(SettingDeclaration::getUnset).orElse(""));
        }
        boolean isZero = text.equals("0") || text.equals("0s");
        return declared.map(SettingDeclaration::getZero)
                .filter(zero -> isZero && !zero.isEmpty())
                .orElse(text);
    }

    private static String unset(AuditedField field, String word) {
        if (word.equals("inherit")) {
            return field.kind().equals("sites") ? "default" : "inherited";
        }
        if (field.kind().equals("config")) {
            return "default";
        }
        // A field that a later level has added is left out while it has its default value.
        return field.type() == int.class ? of(field, new Text("0")) : word.isEmpty() ? NONE : word;
    }

    private static String single(AuditedField field, StoredValue value) {
        if (value instanceof Parts parts) {
            return record(field, parts);
        }
        String text = value.text();
        Class<?> type = field.type();
        // An unset key of the configuration has its default, which may be either.
        if (type == boolean.class && !(text.isEmpty() && field.kind().equals("config"))) {
            return flag(field, text.equals("true"));
        }
        if (field.path().equals("logTime")) {
            return TIME_STEP
                    .matcher(text)
                    .replaceFirst(step -> Spans.text(Duration.ofSeconds(Long.parseLong(step.group(1)))));
        }
        // Below level 7, a user's text within a record could pose as a field of any type.
        if (!NUMBER.matcher(text).matches() || (type == Duration.class) != text.endsWith("ms")) {
            return Enum.class.isAssignableFrom(type) ? EnumWords.ofConstant(text) : text;
        }
        if (type == Duration.class || field.path().endsWith("Seconds")) {
            return Spans.text(
                    type == Duration.class ? RecordText.duration(text) : Duration.ofSeconds(Long.parseLong(text)));
        }
        if (type == LogTime.class) {
            return text.equals("0") ? "" : TIME.format(Instant.ofEpochMilli(Long.parseLong(text)));
        }
        return text;
    }

    private static String flag(AuditedField field, boolean isOn) {
        if (field.path().endsWith("domainsKept")) {
            return isOn ? "keep" : "drop";
        }
        return isOn ? "yes" : "no";
    }

    private static String record(AuditedField field, Parts value) {
        if (field.type() == FilterRule.class) {
            return rule(value);
        }
        List<String> parts = value.parts().entrySet().stream()
                .map(part -> single(field.part(part.getKey()), part.getValue()))
                .filter(text -> !text.isEmpty())
                .toList();
        if (field.type() == ScheduleStep.class && parts.size() > 2) {
            return parts.get(0) + "=" + String.join(":", parts.subList(1, parts.size()));
        }
        return String.join(field.type() == BindingOwner.class || parts.size() > 2 ? " " : "=", parts);
    }

    private static String rule(Parts value) {
        var rule = io.usher.proto.v1.FilterRule.newBuilder()
                .setRuleId(value.get("id").text())
                .setEffect(
                        value.get("effect").text().equals("DENY")
                                ? FilterEffect.FILTER_EFFECT_DENY
                                : FilterEffect.FILTER_EFFECT_ALLOW);
        for (StoredValue item : value.get("criteria").items()) {
            if (item instanceof Parts criterion) {
                Enums.getIfPresent(
                                Criterion.Kind.class,
                                "KIND_" + criterion.get("kind").text())
                        .toJavaUtil()
                        .ifPresent(kind -> rule.addCriteriaBuilder()
                                .setKind(kind)
                                .setNegated(criterion.get("negated").text().equals("true"))
                                .addAllObjects(criterion.get("objects").items().stream()
                                        .map(StoredValue::text)
                                        .toList()));
            }
        }
        // The effect is unknown where the text was cut off before it.
        return value.parts().containsKey("effect") ? RuleText.of(rule.build()) : rule.getRuleId();
    }
}
