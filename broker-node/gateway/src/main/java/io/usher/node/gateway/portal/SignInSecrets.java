package io.usher.node.gateway.portal;

import com.google.common.base.Utf8;
import io.usher.node.gateway.site.Recipients;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;

/**
 * The secrets of a sign-in that the browser keeps, sealed in its cookie.
 *
 * @param password for the logon at hosts; empty if the person typed none
 * @param idToken for signing out at the OpenID Connect provider; empty for none
 * @param expiredUser the name that was typed with the password, if that has expired; otherwise empty
 * @param windowsAccount from the provider; empty if it is the user's name
 * @param recipients the directory servers that may get the password again
 * @param authenticationAge how long before the sign-in the person gave their credentials, which is zero unless a
 *     provider had a session of its own; empty if the provider did not say
 */
record SignInSecrets(
        String password,
        String idToken,
        String expiredUser,
        String windowsAccount,
        Recipients recipients,
        Optional<Duration> authenticationAge) {
    private static final Optional<Duration> JUST_NOW = Optional.of(Duration.ZERO);
    private static final Recipients NO_SERVER = new Recipients("");
    static final SignInSecrets NONE = new SignInSecrets("", "", "", "", NO_SERVER, JUST_NOW);

    /**
     * By default nginx fails a response whose headers exceed 4,096 bytes in total. Without its ID token a provider asks
     * before it signs out.
     */
    private static final int LONGEST_ID_TOKEN = 1_900;

    private static final long UNKNOWN_AGE = -1;

    /** For a password that only hosts get. */
    static SignInSecrets ofPassword(String password) {
        return ofPassword(password, NO_SERVER);
    }

    static SignInSecrets ofPassword(String password, Recipients recipients) {
        return new SignInSecrets(password, "", "", "", recipients, JUST_NOW);
    }

    static SignInSecrets ofExpired(Credentials typed, Recipients recipients) {
        return new SignInSecrets(typed.password(), "", typed.user(), "", recipients, JUST_NOW);
    }

    static SignInSecrets ofProvider(String idToken, String windowsAccount, Optional<Duration> authenticationAge) {
        boolean fits = idToken.length() + Utf8.encodedLength(windowsAccount) <= LONGEST_ID_TOKEN;
        return new SignInSecrets("", fits ? idToken : "", "", windowsAccount, NO_SERVER, authenticationAge);
    }

    static SignInSecrets of(JsonObject json) {
        return new SignInSecrets(
                json.getString("password"),
                json.getString("idToken"),
                json.getString("expiredUser", ""),
                json.getString("windows", ""),
                new Recipients(json.getString("to", "")),
                Optional.of(json.getLong("age", 0L))
                        .filter(seconds -> seconds != UNKNOWN_AGE)
                        .map(Duration::ofSeconds));
    }

    /** Padded, so that the length of the cookie does not reveal the length of the password. */
    JsonObject json() {
        JsonObject json = JsonObject.of(
                "password", password, "idToken", idToken, "padding", " ".repeat(Math.floorMod(-password.length(), 64)));
        if (!windowsAccount.isEmpty()) {
            json.put("windows", windowsAccount);
        }
        if (!recipients.equals(NO_SERVER)) {
            json.put("to", recipients.text());
        }
        if (!authenticationAge.equals(JUST_NOW)) {
            json.put("age", authenticationAge.map(Duration::toSeconds).orElse(UNKNOWN_AGE));
        }
        return expiredUser.isEmpty() ? json : json.put("expiredUser", expiredUser);
    }

    @Override
    public String toString() {
        return "SignInSecrets";
    }
}
