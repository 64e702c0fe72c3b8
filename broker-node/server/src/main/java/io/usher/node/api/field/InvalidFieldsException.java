package io.usher.node.api.field;

import java.util.List;
import java.util.stream.Collectors;

/** A request has malformed fields. Nothing was done. */
public final class InvalidFieldsException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient List<FieldViolation> violations;

    /** All malformed fields of one request. */
    public InvalidFieldsException(List<FieldViolation> violations) {
        // Without a stack trace: bad input can cause thousands of these, and the fields say everything.
        super(describe(violations), null, false, false);
        this.violations = List.copyOf(violations);
    }

    /** One malformed field. */
    public static InvalidFieldsException of(String field, String description) {
        return new InvalidFieldsException(List.of(new FieldViolation(field, description)));
    }

    public List<FieldViolation> violations() {
        return violations;
    }

    private static String describe(List<FieldViolation> violations) {
        return violations.stream()
                .map(violation -> violation.field() + ": " + violation.description())
                .collect(Collectors.joining("; "));
    }
}
