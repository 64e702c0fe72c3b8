package io.usher.node.replication;

/**
 * Another change of the group is in progress. Nothing was changed; the caller may try again when that change is
 * complete.
 */
public final class GroupBusyException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public GroupBusyException(String message) {
        super(message);
    }

    public GroupBusyException(String message, Throwable cause) {
        super(message, cause);
    }
}
