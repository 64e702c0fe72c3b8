package io.usher.node.reference;

import com.google.api.FieldBehaviorProto;
import com.google.common.io.Resources;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.SourceCodeInfo.Location;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.Message;
import io.usher.node.wire.FieldComments;
import java.io.IOException;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;

/** The files of {@code usher.v1} with their comments, which generated classes lack, from the build's descriptor set. */
final class ProtoComments {

    private final List<FileDescriptorProto> files;
    /** By identity: fields of different messages may be equal. */
    private final IdentityHashMap<Message, String> comments = new IdentityHashMap<>();

    ProtoComments() throws IOException {
        ExtensionRegistry extensions = ExtensionRegistry.newInstance();
        FieldBehaviorProto.registerAllExtensions(extensions);
        byte[] set = Resources.toByteArray(Resources.getResource(FieldComments.class, FieldComments.DESCRIPTORS));
        files = FileDescriptorSet.parseFrom(set, extensions).getFileList().stream()
                .filter(file -> file.getPackage().equals("usher.v1"))
                .sorted(Comparator.comparing(FileDescriptorProto::getName))
                .toList();
        for (FileDescriptorProto file : files) {
            for (Location location : file.getSourceCodeInfo().getLocationList()) {
                if (location.hasLeadingComments()) {
                    index(file, location.getPathList(), location.getLeadingComments());
                }
            }
        }
    }

    List<FileDescriptorProto> files() {
        return files;
    }

    /** Returns the comment of a service, method, message, field, enum or value of {@link #files()}, as Markdown. */
    String of(Message element) {
        return Markdown.text(comments.getOrDefault(element, ""));
    }

    /** The path of a declaration consists of pairs: the number of a repeated field, and an index in it. */
    private void index(Message parent, List<Integer> path, String comment) {
        if (path.isEmpty()) {
            comments.put(parent, comment);
        } else if (path.size() >= 2) {
            FieldDescriptor field = parent.getDescriptorForType().findFieldByNumber(path.get(0));
            if (field.isRepeated() && parent.getRepeatedField(field, path.get(1)) instanceof Message child) {
                index(child, path.subList(2, path.size()), comment);
            }
        }
    }
}
