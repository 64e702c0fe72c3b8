package io.usher.node.enrollment;

import io.grpc.Status;
import java.io.IOException;

/** Enrollment failed. The message says why and what to do. */
public final class EnrollmentException extends IOException {

    private static final long serialVersionUID = 1L;

    private final transient Status status;

    EnrollmentException(String message, Status status) {
        super(message);
        this.status = status;
    }

    /** Returns the answer of the broker, for an exit code. */
    public Status status() {
        return status;
    }
}
