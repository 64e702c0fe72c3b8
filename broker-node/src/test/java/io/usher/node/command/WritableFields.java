package io.usher.node.command;

import com.google.common.io.Resources;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.usher.node.wire.FieldComments;
import io.usher.node.wire.SettingKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the API lets callers set: fields as Pool.method, or the name of a call that has no object. */
final class WritableFields {

    private static final Pattern SETTER = Pattern.compile("(Create|Update|Set|Add|Grant|Install|Trust)[A-Z].*");
    private static final Pattern API_NAME = Pattern.compile("`([A-Z][\\w.]+)`");

    private WritableFields() {}

    static Set<String> all() throws IOException, ReflectiveOperationException {
        Set<String> found = new TreeSet<>();
        byte[] set = Resources.toByteArray(Resources.getResource(FieldComments.class, FieldComments.DESCRIPTORS));
        for (MethodDescriptorProto method : FileDescriptorSet.parseFrom(set).getFileList().stream()
                .flatMap(file -> file.getServiceList().stream())
                .flatMap(service -> service.getMethodList().stream())
                .filter(one -> SETTER.matcher(one.getName()).matches())
                .toList()) {
            Descriptor request =
                    (Descriptor) Class.forName(method.getInputType().replace(".usher.", "io.usher.proto."))
                            .getMethod("getDescriptor")
                            .invoke(null);
            List<String> fields = request.getFields().stream()
                    .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                    .map(FieldDescriptor::getMessageType)
                    .filter(type -> type.getFullName().startsWith("usher."))
                    .flatMap(type -> SettingKey.of(type).stream()
                            .map(key -> type.getName() + "." + key.field().getName()))
                    .toList();
            found.addAll(fields.isEmpty() ? List.of(method.getName()) : fields);
        }
        return found;
    }

    /** Returns the calls, messages and fields in the rows of the manual's table that give a reason. */
    static Set<String> omittedByTheManual() throws IOException {
        String page = Files.readString(Path.of("docs/settings-files.md"));
        return page.substring(page.indexOf("## What an export leaves out"))
                .lines()
                .filter(line -> line.matches("\\| [^|]+ \\| [^|]+ \\| [^|]+ \\|"))
                .flatMap(row -> API_NAME.matcher(row).results())
                .map(name -> name.group(1))
                .collect(Collectors.toSet());
    }
}
