package io.usher.node.configstore;

/** A secret of the site's configuration is set but cannot be opened. The message says what to do. */
public final class SecretUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SecretUnavailableException(String message) {
        super(message, null, false, false);
    }
}
