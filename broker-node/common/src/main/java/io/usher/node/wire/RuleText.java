package io.usher.node.wire;

import io.usher.proto.v1.FilterEffect;
import io.usher.proto.v1.FilterFinding;
import io.usher.proto.v1.FilterRule;
import io.usher.proto.v1.FilterRule.Criterion;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Filtering rules as one line: {@code staff: allow; group=staff|auditors; not client-os=windows*}. Semicolons separate
 * criteria, which are joined by AND; bars separate objects, which are joined by OR. An object that contains such a
 * character stands in double quotes, within which a double quote is doubled.
 */
public final class RuleText {

    private static final String FORM =
            "a rule must look like 'ID: allow|deny; KIND=OBJECT|OBJECT; not KIND=OBJECT', such as"
                    + " 'staff: allow; group=staff|auditors; client-address=10.0.0.0/8'";
    private static final String NOT = "not ";

    private static final String NEXT_RULE = ",\\s*+(?=[^\\s,;|:=]++\\s*+:\\s*+(?:allow|deny)\\s*+(?:[;,]|$))";
    private static final Pattern END_OF_HEAD = Pattern.compile(";|" + NEXT_RULE + "|\\z");
    private static final Pattern END_OF_OBJECT = Pattern.compile("[|;]|" + NEXT_RULE + "|\\z");
    private static final Pattern END_OF_KIND = Pattern.compile("[=;]|\\z");
    private static final Pattern QUOTED =
            Pattern.compile("\\s*+\"((?:[^\"]++|\"\")*+)\"\\s*+(" + END_OF_OBJECT.pattern() + ")");
    private static final Pattern DISTINGUISHED_NAME = Pattern.compile("[A-Za-z]++=");

    private RuleText() {}

    /**
     * Reads a rule.
     *
     * @throws IllegalArgumentException when it has not that form; the broker checks the objects
     */
    public static FilterRule parse(String text) {
        List<FilterRule> rules = parseAll(text, name -> {});
        if (rules.size() > 1) {
            throw new IllegalArgumentException(
                    "expected one rule, found " + rules.size() + "; repeat the option for each");
        }
        return rules.get(0);
    }

    /**
     * Reads rules that are separated by commas.
     *
     * @param ambiguous is told each object without quotes that may be one name with a comma, or a list
     * @throws IllegalArgumentException when one has not the form of a rule
     */
    public static List<FilterRule> parseAll(String text, Consumer<String> ambiguous) {
        Reading reading = new Reading(text, ambiguous);
        List<FilterRule> rules = new ArrayList<>();
        do {
            rules.add(reading.rule());
        } while (reading.separator.startsWith(","));
        return rules;
    }

    /** One pass through a text. */
    private static final class Reading {
        private final String text;
        private final Consumer<String> ambiguous;
        private int position;

        /** What ended the latest part. */
        private String separator = "";

        Reading(String text, Consumer<String> ambiguous) {
            this.text = text;
            this.ambiguous = ambiguous;
        }

        FilterRule rule() {
            String head = until(END_OF_HEAD);
            int colon = head.indexOf(':');
            if (colon < 1) {
                throw new IllegalArgumentException(FORM + ", found '" + text + "'");
            }
            FilterRule.Builder rule = FilterRule.newBuilder()
                    .setRuleId(head.substring(0, colon).strip())
                    .setEffect(effect(head.substring(colon + 1).strip()));
            while (separator.equals(";")) {
                rule.addCriteria(criterion());
            }
            return rule.build();
        }

        private Criterion criterion() {
            String subject = until(END_OF_KIND);
            if (!separator.equals("=") || subject.isEmpty()) {
                throw new IllegalArgumentException(FORM + ", found '" + subject + "' for a criterion");
            }
            boolean negated = subject.startsWith(NOT);
            Criterion.Builder criterion = Criterion.newBuilder()
                    .setKind(kind(negated ? subject.substring(NOT.length()).strip() : subject))
                    .setNegated(negated);
            do {
                criterion.addObjects(object(criterion.getKind()));
            } while (separator.equals("|"));
            return criterion.build();
        }

        private String object(Criterion.Kind kind) {
            Matcher quoted = QUOTED.matcher(text).region(position, text.length());
            if (quoted.lookingAt()) {
                position = quoted.end();
                separator = quoted.group(2);
                return quoted.group(1).replace("\"\"", "\"");
            }
            String object = until(END_OF_OBJECT);
            if (isAmbiguous(kind, object)) {
                ambiguous.accept(object);
            }
            return object;
        }

        private String until(Pattern end) {
            MatchResult found = end.matcher(text)
                    .region(position, text.length())
                    .results()
                    .findFirst()
                    .orElseThrow();
            String part = text.substring(position, found.start()).strip();
            position = found.end();
            separator = found.group();
            return part;
        }
    }

    /** Commas are a usual part of times and of distinguished names. */
    private static boolean isAmbiguous(Criterion.Kind kind, String object) {
        return object.contains(",")
                && kind != Criterion.Kind.KIND_TIME
                && !DISTINGUISHED_NAME.matcher(object).lookingAt();
    }

    private static String written(Criterion.Kind kind, String object) {
        boolean isPlain = object.equals(object.strip())
                && !object.startsWith("\"")
                && !isAmbiguous(kind, object)
                && END_OF_OBJECT.matcher(object).results().count() == 1;
        return isPlain ? object : '"' + object.replace("\"", "\"\"") + '"';
    }

    private static FilterEffect effect(String word) {
        return switch (word) {
            case "allow" -> FilterEffect.FILTER_EFFECT_ALLOW;
            case "deny" -> FilterEffect.FILTER_EFFECT_DENY;
            default -> throw new IllegalArgumentException(FORM + ", found '" + word + "' for allow or deny");
        };
    }

    private static Criterion.Kind kind(String word) {
        List<Criterion.Kind> kinds = EnumSet.allOf(Criterion.Kind.class).stream()
                .filter(kind -> kind != Criterion.Kind.UNRECOGNIZED && kind != Criterion.Kind.KIND_UNSPECIFIED)
                .toList();
        return kinds.stream()
                .filter(kind -> EnumWords.of(kind).equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("a criterion must be about one of "
                        + kinds.stream().map(EnumWords::of).collect(Collectors.joining(", ")) + ", found '" + word
                        + "'"));
    }

    /** The rule as it is read. */
    public static String of(FilterRule rule) {
        String head = rule.getRuleId() + ": " + EnumWords.of(rule.getEffect());
        return rule.getCriteriaList().stream()
                .map(criterion -> "; " + (criterion.getNegated() ? NOT : "") + EnumWords.of(criterion.getKind()) + "="
                        + criterion.getObjectsList().stream()
                                .map(object -> written(criterion.getKind(), object))
                                .collect(Collectors.joining("|")))
                .collect(Collectors.joining("", head, ""));
    }

    /** What filters said, outermost first: {@code folders/office staff allow, resources/writer default deny}. */
    public static String ofFindings(List<FilterFinding> findings) {
        return findings.stream()
                .map(finding -> finding.getOwner() + " "
                        + (finding.getRuleId().isEmpty() ? "default" : finding.getRuleId()) + " "
                        + EnumWords.of(finding.getEffect()) + unknown(finding))
                .collect(Collectors.joining(", "));
    }

    private static String unknown(FilterFinding finding) {
        return finding.getUnknownCount() == 0
                ? ""
                : finding.getUnknownList().stream()
                        .map(EnumWords::of)
                        .collect(Collectors.joining(" and ", " (", " unknown)"));
    }

    /** All rules of a filter and its default, separated by slashes; empty if it has no rules and allows all clients. */
    public static String of(List<FilterRule> rules, FilterEffect defaultEffect) {
        if (rules.isEmpty() && defaultEffect != FilterEffect.FILTER_EFFECT_DENY) {
            return "";
        }
        return rules.stream()
                .map(RuleText::of)
                .collect(Collectors.joining(
                        " / ", "", (rules.isEmpty() ? "" : " / ") + "default: " + EnumWords.of(defaultEffect)));
    }
}
