package io.usher.node.directory;

/** The directory cannot tell who a person is. The message is for administrators and holds no secret. */
public final class DirectoryException extends Exception {
    private static final long serialVersionUID = 1L;

    DirectoryException(String message) {
        super(message, null, false, false);
    }
}
