package io.usher.node.gateway.directory;

/** The password is right, but has to be changed first. */
public final class ExpiredPasswordException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean isChangeable;
    private final String refusal;

    private ExpiredPasswordException(boolean isChangeable, String refusal) {
        super("the password has expired", null, false, false);
        this.isChangeable = isChangeable;
        this.refusal = refusal;
    }

    /** @param refusal see {@link #refusal} */
    static ExpiredPasswordException changeable(String refusal) {
        return new ExpiredPasswordException(true, refusal);
    }

    static ExpiredPasswordException unchangeable() {
        return new ExpiredPasswordException(false, "");
    }

    /** Whether the user can change it. Otherwise an administrator has to reset it. */
    public boolean isChangeable() {
        return isChangeable;
    }

    /** Returns why the directory has refused the new password; empty if there was none. */
    public String refusal() {
        return refusal;
    }
}
