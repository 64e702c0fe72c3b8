package io.usher.node.api.field;

import io.usher.core.model.RequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Collects every malformed field of one request, so that a caller learns of all of them at once. */
public final class FieldChecks {

    /** Limit of reported fields: an inventory alone has thousands, and errors are sent in trailers of 8 KiB. */
    static final int MAX_VIOLATIONS = 12;

    private final List<FieldViolation> violations = new ArrayList<>();

    /**
     * Reads one field.
     *
     * @param reader throws {@link IllegalArgumentException} when the field is malformed
     * @return supplies the value once {@link #result} has found no malformed field
     */
    public <T> Supplier<T> check(String field, Supplier<T> reader) {
        try {
            T value = reader.get();
            return () -> value;
        } catch (IllegalArgumentException e) {
            violate(field, String.valueOf(e.getMessage()));
            return () -> {
                throw new IllegalStateException("field " + field + " was malformed and is read all the same");
            };
        }
    }

    /** Checks the request id that makes a retry safe, if there is one. */
    public FieldChecks checkRequestId(String text) {
        if (!text.isEmpty()) {
            check("request_id", () -> new RequestId(text));
        }
        return this;
    }

    /** Reads a field whose error is reported alone; throws {@link InvalidFieldsException}. */
    public <T> T required(String field, Supplier<T> reader) {
        return result(check(field, reader));
    }

    /** Records a malformed field. */
    public void violate(String field, String description) {
        if (violations.size() < MAX_VIOLATIONS) {
            violations.add(new FieldViolation(field, description));
        }
    }

    /** Whether no field was malformed so far. */
    public boolean passed() {
        return violations.isEmpty();
    }

    /**
     * Builds the object from the fields.
     *
     * @throws InvalidFieldsException when a field was malformed
     */
    public <T> T result(Supplier<T> builder) {
        if (!violations.isEmpty()) {
            throw new InvalidFieldsException(violations);
        }
        return builder.get();
    }
}
