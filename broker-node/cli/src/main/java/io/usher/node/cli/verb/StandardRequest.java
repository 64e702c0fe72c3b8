package io.usher.node.cli.verb;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.usher.proto.v1.ReadConsistency;
import java.util.Objects;

/** Builds the request of a method from the fields that all get, list, update or delete requests have. */
final class StandardRequest<Q extends Message> {
    private final Class<Q> type;
    private final Message.Builder request;

    StandardRequest(MethodDescriptor<Q, ?> method) {
        PrototypeMarshaller<Q> marshaller = (PrototypeMarshaller<Q>) method.getRequestMarshaller();
        this.type = marshaller.getMessageClass();
        this.request = Objects.requireNonNull(marshaller.getMessagePrototype()).newBuilderForType();
    }

    StandardRequest<Q> name(String name) {
        request.setField(field(request, "name"), name);
        return this;
    }

    StandardRequest<Q> consistency(ReadConsistency consistency) {
        request.setField(field(request, "consistency"), consistency.getValueDescriptor());
        return this;
    }

    /** Sets the changed object, whose field is the one of its type, and the fields of it that count. */
    StandardRequest<Q> update(Message object, FieldMask mask) {
        FieldDescriptor ofObject = request.getDescriptorForType().getFields().stream()
                .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && field.getMessageType().equals(object.getDescriptorForType()))
                .findFirst()
                .orElseThrow(() -> missing(
                        request, "of type " + object.getDescriptorForType().getName()));
        request.setField(ofObject, object).setField(field(request, "update_mask"), mask);
        return this;
    }

    Q build() {
        return type.cast(request.build());
    }

    static FieldDescriptor field(Message.Builder message, String name) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
        if (field == null) {
            throw missing(message, name);
        }
        return field;
    }

    private static IllegalArgumentException missing(Message.Builder message, String field) {
        return new IllegalArgumentException(message.getDescriptorForType().getName() + " has no field " + field);
    }
}
