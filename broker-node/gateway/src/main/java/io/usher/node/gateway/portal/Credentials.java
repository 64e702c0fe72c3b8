package io.usher.node.gateway.portal;

import io.usher.core.model.Identifier;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;

/**
 * What a person has typed to sign in.
 *
 * @param newPassword replaces the password if that has expired; empty for none
 */
record Credentials(String user, String password, String newPassword) {

    /** The longest name or password that RDP carries. */
    private static final int MAX_LENGTH = 255;

    /** @throws PortalException if no account can have this name or these passwords */
    static Credentials of(Exchange exchange) {
        return of(exchange, exchange.text("user").strip(), exchange.text("password"));
    }

    /** Takes only the new password from the request. */
    static Credentials of(Exchange exchange, String user, String password) {
        Credentials typed = new Credentials(
                user, password, exchange.optionalText("newPassword").orElse(""));
        if (!isTypable(typed.user) || !isTypable(typed.password)) {
            throw PortalException.wrongPassword();
        }
        if (!typed.newPassword.isEmpty() && !isTypable(typed.newPassword)) {
            throw PortalException.malformed("a new password of up to " + MAX_LENGTH + " printable characters");
        }
        return typed;
    }

    Credentials withoutNewPassword() {
        return new Credentials(user, password, "");
    }

    static boolean isTypable(String text) {
        return !text.isEmpty() && Identifier.sanitizeText(text, MAX_LENGTH).equals(text);
    }

    /** Without anything: people type passwords into the field for the name. */
    @Override
    public String toString() {
        return "Credentials";
    }
}
