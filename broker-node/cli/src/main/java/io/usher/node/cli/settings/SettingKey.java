package io.usher.node.cli.settings;

import com.google.api.FieldBehavior;
import com.google.api.FieldBehaviorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.usher.node.cli.image.ImageKind;
import io.usher.proto.v1.Host;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One setting in a file. Its name is that of the option which sets it, without the dashes before it; a list is in the
 * plural.
 *
 * @param field of the API
 * @param defaultValue default value, as a file would have it; empty where there is none
 */
public record SettingKey(String name, FieldDescriptor field, String defaultValue) {

    /** Where option and field have different names. */
    private static final Map<String, String> OTHER_NAMES = Map.of(
            "filter_rules", "rules",
            "default_effect", "default-rule",
            "required_labels", "require-labels",
            "preferred_labels", "prefer-labels",
            "blocked_transfers", "block-transfers",
            "start_time", "at",
            "recurrence", "cron",
            "measure", "when",
            "hold_time", "for");

    private static final Set<String> NO_SETTINGS = Set.of("name", "etag");

    static List<SettingKey> of(Descriptor type, Map<String, String> defaultValue) {
        return type.getFields().stream()
                .filter(field ->
                        (!isOutputOnly(field) || isPoolOfHost(field)) && !NO_SETTINGS.contains(field.getName()))
                .map(field -> of(field, defaultValue))
                .toList();
    }

    private static SettingKey of(FieldDescriptor field, Map<String, String> defaultValue) {
        String name = OTHER_NAMES.getOrDefault(field.getName(), field.getName().replace('_', '-'));
        return new SettingKey(name, field, defaultValue.getOrDefault(name, ""));
    }

    private static boolean isOutputOnly(FieldDescriptor field) {
        return field.getOptions().getExtension(FieldBehaviorProto.fieldBehavior).contains(FieldBehavior.OUTPUT_ONLY);
    }

    /** No update sets it, but an agentless host cannot be added without it. */
    static boolean isPoolOfHost(FieldDescriptor field) {
        return field.equals(Host.getDescriptor().findFieldByNumber(Host.POOL_FIELD_NUMBER));
    }

    Optional<ImageKind> image() {
        return switch (name) {
            case "icon" -> Optional.of(ImageKind.ICON);
            case "logo" -> Optional.of(ImageKind.LOGO);
            default -> Optional.empty();
        };
    }

    /** Whether a file may call it so. */
    public boolean isCalled(String word) {
        return word.equals(name) || (field.isRepeated() && (name.equals(word + "s") || name.equals(word + "es")));
    }
}
