package io.usher.node.gateway.directory;

/** A directory lookup failed. The message is for administrators and holds no secret. */
public sealed class DirectoryException extends Exception permits RestrictedAccountException {
    private static final long serialVersionUID = 1L;

    DirectoryException(String message) {
        super(message, null, false, false);
    }
}
