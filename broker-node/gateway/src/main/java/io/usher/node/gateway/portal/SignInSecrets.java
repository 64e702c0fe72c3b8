package io.usher.node.gateway.portal;

import com.google.common.base.Utf8;
import io.vertx.core.json.JsonObject;

/**
 * The secrets of a sign-in that the browser keeps, sealed in its cookie.
 *
 * @param password for the logon at hosts; empty if the person typed none
 * @param idToken for signing out at the OpenID Connect provider; empty for none
 * @param expiredUser the name that was typed with the password, if that has expired; otherwise empty
 * @param windowsAccount from the provider; empty if it is the user's name
 */
record SignInSecrets(String password, String idToken, String expiredUser, String windowsAccount) {
    static final SignInSecrets NONE = new SignInSecrets("", "", "", "");

    /**
     * By default nginx fails a response whose headers exceed 4,096 bytes in total. Without its ID token a provider asks
     * before it signs out.
     */
    private static final int LONGEST_ID_TOKEN = 1_900;

    static SignInSecrets ofPassword(String password) {
        return new SignInSecrets(password, "", "", "");
    }

    static SignInSecrets ofExpired(Credentials typed) {
        return new SignInSecrets(typed.password(), "", typed.user(), "");
    }

    static SignInSecrets ofProvider(String idToken, String windowsAccount) {
        boolean fits = idToken.length() + Utf8.encodedLength(windowsAccount) <= LONGEST_ID_TOKEN;
        return new SignInSecrets("", fits ? idToken : "", "", windowsAccount);
    }

    static SignInSecrets of(JsonObject json) {
        return new SignInSecrets(
                json.getString("password"),
                json.getString("idToken"),
                json.getString("expiredUser", ""),
                json.getString("windows", ""));
    }

    /** Padded, so that the length of the cookie does not reveal the length of the password. */
    JsonObject json() {
        JsonObject json = JsonObject.of(
                "password", password, "idToken", idToken, "padding", " ".repeat(Math.floorMod(-password.length(), 64)));
        if (!windowsAccount.isEmpty()) {
            json.put("windows", windowsAccount);
        }
        return expiredUser.isEmpty() ? json : json.put("expiredUser", expiredUser);
    }

    @Override
    public String toString() {
        return "SignInSecrets";
    }
}
