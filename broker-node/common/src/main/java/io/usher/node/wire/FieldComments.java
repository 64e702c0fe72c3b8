package io.usher.node.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Reads the comments of the API's fields, which generated classes lack, from the descriptor set in the API's jar. */
public final class FieldComments {

    /** The resource with the descriptor set. */
    public static final String DESCRIPTORS = "/META-INF/usher/usher.binpb";

    private static final Map<String, FileDescriptorProto> FILES = new ConcurrentHashMap<>();

    private FieldComments() {}

    /** Returns the comment of a field of a top-level message. */
    static String of(FieldDescriptor field) {
        List<Integer> path = List.of(
                FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER,
                field.getContainingType().getIndex(),
                DescriptorProto.FIELD_FIELD_NUMBER,
                field.getIndex());
        return FILES
                .computeIfAbsent(field.getFile().getName(), FieldComments::read)
                .getSourceCodeInfo()
                .getLocationList()
                .stream()
                .filter(location -> location.getPathList().equals(path))
                .map(location -> location.getLeadingComments().strip().replace("\n", ""))
                .findFirst()
                .orElseThrow();
    }

    /** Parses one file of the set, because all of them would delay each command that has settings. */
    private static FileDescriptorProto read(String name) {
        ByteString start =
                FileDescriptorProto.newBuilder().setName(name).build().toByteString();
        try (InputStream set = Objects.requireNonNull(FieldComments.class.getResourceAsStream(DESCRIPTORS))) {
            return FileDescriptorProto.parseFrom(
                    UnknownFieldSet.parseFrom(set)
                            .getField(FileDescriptorSet.FILE_FIELD_NUMBER)
                            .getLengthDelimitedList()
                            .stream()
                            .filter(file -> file.startsWith(start))
                            .findFirst()
                            .orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + DESCRIPTORS, e);
        }
    }
}
