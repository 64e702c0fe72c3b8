package io.usher.client;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Optional;

/** Properties of API requests that follow from their field names. */
public final class RequestFields {
    private static final String REQUEST_ID = "request_id";
    private static final String VALIDATE_ONLY = "validate_only";

    private RequestFields() {}

    /** Whether the request changes something: then, and only then, it carries a request id. */
    public static boolean isMutation(Message request) {
        return request.getDescriptorForType().findFieldByName(REQUEST_ID) != null;
    }

    /** The request id of a mutation; empty for a read and for a dry run, whose outcome never matters later. */
    static Optional<String> idOfChange(Message request) {
        if (!isMutation(request)) {
            return Optional.empty();
        }
        FieldDescriptor dryRun = request.getDescriptorForType().findFieldByName(VALIDATE_ONLY);
        return dryRun != null && (Boolean) request.getField(dryRun) ? Optional.empty() : text(request, REQUEST_ID);
    }

    /** The same mutation under a request id, unless it has one. */
    public static <Q extends Message> Q withRequestId(Q request, String requestId) {
        return text(request, REQUEST_ID).isPresent() ? request : with(request, REQUEST_ID, requestId);
    }

    /**
     * The same request as a dry run.
     *
     * @throws IllegalArgumentException if the request has no such field, since brokers would carry it out
     */
    public static <Q extends Message> Q asDryRun(Q request) {
        return with(request, VALIDATE_ONLY, true);
    }

    static <Q extends Message> Q with(Q request, String name, Object value) {
        @SuppressWarnings("unchecked") // A builder builds the type that made it.
        Q changed =
                (Q) request.toBuilder().setField(field(request, name), value).build();
        return changed;
    }

    static Object get(Message message, String name) {
        return message.getField(field(message, name));
    }

    private static FieldDescriptor field(Message message, String name) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
        if (field == null) {
            throw new IllegalArgumentException(message.getDescriptorForType().getName() + " has no field " + name);
        }
        return field;
    }

    /** What the request is about, for error texts: {@code pools/office}, {@code pools} or nothing. */
    static String subject(Message request) {
        return text(request, "name")
                .or(() -> request.getDescriptorForType().getFields().stream()
                        .filter(field -> field.getName().endsWith("_id")
                                && !field.getName().equals(REQUEST_ID))
                        .findFirst()
                        .map(field -> collection(field) + "/" + request.getField(field)))
                .or(() -> text(request, "resource"))
                .or(() -> nestedName(request))
                .orElse("");
    }

    private static Optional<String> nestedName(Message request) {
        return request.getAllFields().values().stream()
                .filter(Message.class::isInstance)
                .map(Message.class::cast)
                .flatMap(nested -> text(nested, "name").stream())
                .findFirst();
    }

    private static String collection(FieldDescriptor idField) {
        return idField.getName().replaceFirst("_id$", "s");
    }

    private static Optional<String> text(Message message, String name) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
        return field == null || field.getType() != FieldDescriptor.Type.STRING
                ? Optional.empty()
                : Optional.of((String) message.getField(field)).filter(text -> !text.isEmpty());
    }
}
