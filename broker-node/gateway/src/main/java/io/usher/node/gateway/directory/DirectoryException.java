package io.usher.node.gateway.directory;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A directory lookup failed. The message is for administrators and holds no secret. */
public final class DirectoryException extends Exception {
    private static final long serialVersionUID = 1L;

    private final @Nullable Restriction restriction;

    DirectoryException(String message) {
        super(message, null, false, false);
        this.restriction = null;
    }

    DirectoryException(String account, Restriction restriction) {
        super("the directory refused " + account + ": " + restriction.describe(), null, false, false);
        this.restriction = restriction;
    }

    /** Returns the restriction on the user's account, if that is the cause. */
    public Optional<Restriction> restriction() {
        return Optional.ofNullable(restriction);
    }
}
