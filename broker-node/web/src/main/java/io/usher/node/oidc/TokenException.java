package io.usher.node.oidc;

/** Rejects a token, with a reason that quotes nothing of the token. Expected: carries no stack trace. */
public final class TokenException extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean isTemporary;

    TokenException(String message, boolean isTemporary) {
        super(message, null, false, false);
        this.isTemporary = isTemporary;
    }

    /** Whether the same token may be accepted in a moment, when the keys of the issuer are known. */
    public boolean isTemporary() {
        return isTemporary;
    }
}
