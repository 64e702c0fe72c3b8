package io.usher.node.cli.schema;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Timestamp;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.SettingDeclaration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a setting for the command line: the comment of its field, and the values that it takes. */
public final class SettingHelp {

    private SettingHelp() {}

    public static String of(SettingKey key) {
        SettingDeclaration declared = key.declared();
        return Stream.of(
                        key.comment(),
                        syntax(key),
                        values(key),
                        declared.getDefault().isEmpty() ? "" : "Default: " + declared.getDefault() + ".")
                .filter(sentence -> !sentence.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private static String syntax(SettingKey key) {
        if (SettingReader.image(key).isPresent()) {
            return "Give the name of a PNG or JPEG file to use that; it is scaled down if necessary.";
        }
        if (key.holds(Timestamp.getDescriptor())) {
            return "A date such as 2027-03-01 (00:00 UTC), or now.";
        }
        return switch (key.field().getJavaType()) {
            case ENUM -> "Values: " + String.join(", ", SettingReader.words(key)) + ".";
            case BOOLEAN ->
                key.declared().getWordsCount() > 0
                        ? "Values: " + String.join(", ", key.declared().getWordsList()) + "."
                        : "";
            default -> ItemSyntax.of(key).map(ItemSyntax::help).orElse("");
        };
    }

    private static String values(SettingKey key) {
        SettingDeclaration declared = key.declared();
        List<String> parts = new ArrayList<>();
        if (!declared.getMax().isEmpty()) {
            parts.add(range(key));
        }
        if (!declared.getZero().isEmpty()) {
            parts.add(key.holds(Duration.getDescriptor()) ? "never for no limit" : "0 for " + declared.getZero());
        }
        switch (declared.getUnset()) {
            case "inherit" -> {
                if (key.isInherited()) {
                    parts.add("inherit for " + parent(key));
                }
            }
            case "never" -> parts.add("never for no limit");
            case "none" -> parts.add("none to remove " + (key.field().isRepeated() ? "all" : "it"));
            default -> {}
        }
        String text = String.join("; ", parts);
        return text.isEmpty() ? "" : (declared.getMax().isEmpty() ? "Use " : "") + text + ".";
    }

    /** Returns the range of a setting that has a maximum, as in "1s to 60s". */
    public static String range(SettingKey key) {
        SettingDeclaration declared = key.declared();
        boolean isText = key.field().getJavaType() == FieldDescriptor.JavaType.STRING
                && !key.field().isRepeated();
        return declared.getMin().isEmpty()
                ? "At most " + declared.getMax() + (isText ? " characters" : "")
                : declared.getMin() + " to " + declared.getMax();
    }

    /** Names the value that applies to an inherited setting. */
    public static String parent(SettingKey key) {
        return key.field().getContainingType().equals(Host.getDescriptor()) ? "the pool's value" : "the site's value";
    }

    /** Returns what the help calls a value, or an item of a list. */
    static String valueName(SettingKey key) {
        SettingDeclaration declared = key.declared();
        if (!declared.getValueName().isEmpty()) {
            return declared.getValueName();
        }
        String name = switch (key.field().getJavaType()) {
            case INT, LONG -> "N";
            case BOOLEAN -> "BOOLEAN";
            case ENUM -> key.field().getEnumType().getName().replaceFirst(".*(?=[A-Z])", "");
            case MESSAGE ->
                ItemSyntax.of(key)
                        .map(ItemSyntax::valueName)
                        .orElse(key.holds(Duration.getDescriptor()) ? "DURATION" : "DATE");
            default -> key.isReference() ? declared.getCollection().replaceFirst("s$", "") : "TEXT";
        };
        return name.toUpperCase(Locale.ROOT);
    }
}
