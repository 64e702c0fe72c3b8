package io.usher.node.reference;

import static io.usher.node.reference.Markdown.code;
import static io.usher.node.reference.Markdown.codes;
import static io.usher.node.reference.Markdown.link;

import com.google.api.FieldBehavior;
import com.google.api.FieldBehaviorProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import io.usher.core.model.security.Role;
import io.usher.node.api.caller.AccessTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Generates {@code api.md} from the public protos and the access table. */
final class ApiPage {
    private static final String PACKAGE = "usher.v1.";
    private static final String ERROR_REASON = "ErrorReason";

    private static final String INTRODUCTION = """
            Every service, [message](#messages) and [enum](#enums) of the gRPC package `usher.v1`. To call it, see
            [Write a client](../clients.md). For failed calls, see the
            [error reference](errors.md).

            A caller needs one of the listed [roles](../roles.md). Clients are also restricted to their own user, and
            agents to their own host.
            """;

    private final Markdown page = new Markdown("API reference");
    private final ProtoComments protos;
    private final Map<String, DescriptorProto> messages = new TreeMap<>();
    private final Map<String, EnumDescriptorProto> enums = new TreeMap<>();
    private final Set<String> anchors = new HashSet<>();

    ApiPage(ProtoComments protos) {
        this.protos = protos;
    }

    String generate() {
        protos.files().forEach(file -> collect("", file.getMessageTypeList(), file.getEnumTypeList()));
        // It has a page of its own.
        enums.remove(ERROR_REASON);
        List<ServiceDescriptorProto> services = protos.files().stream()
                .flatMap(file -> file.getServiceList().stream())
                .sorted(Comparator.comparing(ServiceDescriptorProto::getName))
                .toList();
        page.block(INTRODUCTION).heading(2, "Services");
        page.block(services.stream()
                .map(service -> "- " + link(service.getName(), service.getName()))
                .collect(Collectors.joining("\n")));
        services.forEach(this::service);
        page.heading(2, "Messages");
        messages.forEach(this::message);
        page.heading(2, "Enums");
        enums.forEach(this::enumeration);
        return page.toString();
    }

    private void collect(String prefix, List<DescriptorProto> types, List<EnumDescriptorProto> enumTypes) {
        enumTypes.forEach(type -> enums.put(prefix + type.getName(), type));
        for (DescriptorProto type : types) {
            messages.put(prefix + type.getName(), type);
            collect(prefix + type.getName() + ".", type.getNestedTypeList(), type.getEnumTypeList());
        }
    }

    private Markdown section(String name) {
        if (!anchors.add(Markdown.anchor(name))) {
            throw new IllegalStateException("links to " + name + " would lead to another type with the same anchor");
        }
        return page.heading(3, name);
    }

    private void service(ServiceDescriptorProto service) {
        section(service.getName())
                .block(protos.of(service))
                .table(
                        List.of("Method", "Request and response", "Roles", "Description"),
                        service.getMethodList().stream()
                                .map(method -> method(service, method))
                                .toList());
    }

    private List<String> method(ServiceDescriptorProto service, MethodDescriptorProto method) {
        return List.of(
                code(method.getName()),
                (method.getClientStreaming() ? "stream " : "") + reference(method.getInputType()) + " → "
                        + (method.getServerStreaming() ? "stream " : "") + reference(method.getOutputType()),
                roles(PACKAGE + service.getName() + "/" + method.getName()),
                protos.of(method));
    }

    private static String roles(String method) {
        if (AccessTable.allowsUnauthenticated(method)) {
            return "none; needs a join token";
        }
        Set<Role> roles = AccessTable.rolesOf(method)
                .orElseThrow(() -> new IllegalStateException("no access rule for " + method));
        return AccessTable.isOpen(roles)
                ? "any authenticated caller"
                : codes(roles.stream().sorted().map(ApiPage::lowerCase).toList());
    }

    private void message(String name, DescriptorProto message) {
        if (!message.getOptions().getMapEntry()) {
            section(name)
                    .block(protos.of(message))
                    .table(
                            List.of("Field", "Type", "Description"),
                            message.getFieldList().stream()
                                    .map(field -> field(message, field))
                                    .toList());
        }
    }

    private List<String> field(DescriptorProto message, FieldDescriptorProto field) {
        List<String> notes = new ArrayList<>(List.of(type(field)));
        for (FieldBehavior behavior : field.getOptions().getExtension(FieldBehaviorProto.fieldBehavior)) {
            notes.add(lowerCase(behavior).replace('_', ' '));
        }
        if (field.hasOneofIndex() && !field.getProto3Optional()) {
            notes.add(
                    "one of " + code(message.getOneofDecl(field.getOneofIndex()).getName()));
        }
        return List.of(
                code(field.getName()),
                String.join(", ", notes),
                (protos.of(field) + " " + Markdown.text(DeclaredValues.of(message.getName(), field.getName())))
                        .strip());
    }

    private String type(FieldDescriptorProto field) {
        DescriptorProto entry = messages.get(shortName(field.getTypeName()));
        if (entry != null && entry.getOptions().getMapEntry()) {
            return "map of " + type(entry.getField(0)) + " to " + type(entry.getField(1));
        }
        String type = field.hasTypeName()
                ? reference(field.getTypeName())
                : code(lowerCase(field.getType()).substring("type_".length()));
        if (field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED) {
            return "repeated " + type;
        }
        return field.getProto3Optional() ? "optional " + type : type;
    }

    private void enumeration(String name, EnumDescriptorProto type) {
        section(name)
                .block(protos.of(type))
                .table(
                        List.of("Value", "Description"),
                        type.getValueList().stream()
                                .map(value -> List.of(code(value.getName()), protos.of(value)))
                                .toList());
    }

    private String reference(String fullName) {
        String name = shortName(fullName);
        if (name.equals(ERROR_REASON)) {
            return "[" + name + "](errors.md)";
        }
        return messages.containsKey(name) || enums.containsKey(name) ? link(name, name) : code(name);
    }

    private static String shortName(String fullName) {
        return fullName.replaceFirst("^\\.(usher\\.v1\\.)?", "");
    }

    private static String lowerCase(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
