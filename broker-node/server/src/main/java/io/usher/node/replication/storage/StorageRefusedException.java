package io.usher.node.replication.storage;

import java.io.IOException;

/** The storage directory must not be used. The message says what was expected, what was found, and what to do. */
public final class StorageRefusedException extends IOException {

    /** Advises against a copy of the directory: the copy lacks later votes and acknowledgements. */
    public static final String REPLACE =
            "Replace it with a broker that has an empty storage directory and another id: see 'usher broker replace'."
                    + " Never restore an older copy of this directory";

    private static final long serialVersionUID = 1L;

    public StorageRefusedException(String message) {
        super(message);
    }

    public StorageRefusedException(String message, Throwable cause) {
        super(message, cause);
    }
}
