package io.usher.node.reference;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.usher.node.cli.schema.SettingHelp;
import io.usher.node.cli.settings.SettingsKind;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.SettingDeclaration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what the declaration of a setting means for a caller of the API. */
final class DeclaredValues {

    private DeclaredValues() {}

    /** Returns the sentences that follow the comment of a field; empty if it is no setting. */
    static String of(String message, String field) {
        return Stream.of(SettingsKind.values())
                .flatMap(kind -> kind.keys().stream())
                .filter(key -> key.field().getFullName().equals("usher.v1." + message + "." + field))
                .filter(key -> !key.declared().getCustom())
                .flatMap(DeclaredValues::sentences)
                .filter(sentence -> !sentence.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private static Stream<String> sentences(SettingKey key) {
        SettingDeclaration declared = key.declared();
        String unset = key.field().hasPresence() || key.field().getJavaType() != FieldDescriptor.JavaType.INT
                ? "Not set"
                : "0";
        String collection = declared.getCollection();
        return Stream.of(
                key.isReference() ? "As " + collection + "/{" + collection.replaceFirst("s$", "") + "}." : "",
                declared.getMax().isEmpty() ? "" : SettingHelp.range(key) + ".",
                declared.getZero().isEmpty() ? "" : "0 for " + declared.getZero() + ".",
                key.isInherited() ? unset + " for " + SettingHelp.parent(key) + "." : "",
                List.of("never", "always").contains(declared.getUnset()) ? "Not set for no limit." : "",
                declared.getDefault().isEmpty() ? "" : unset + " for the default, " + declared.getDefault() + ".");
    }
}
