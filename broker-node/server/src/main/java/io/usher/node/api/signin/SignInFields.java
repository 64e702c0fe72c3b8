package io.usher.node.api.signin;

import com.google.common.net.InetAddresses;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.Origin;
import io.usher.core.model.security.ProviderAccount;
import io.usher.core.model.security.SignInSource;
import io.usher.node.api.call.Call;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.CreateSignInRequest;
import java.util.List;
import java.util.Optional;

/** Reads the fields that requests about sign-ins have in common. Throws {@link IllegalArgumentException}. */
public final class SignInFields {

    private static final String COMMON_NAME = "cn:";
    private static final int MAX_BROWSER_SECRET = 64;

    private SignInFields() {}

    /** Whether to record that a sign-in's groups are unknown, which a site below feature level 7 cannot. */
    public static boolean areUnknown(Call call, List<GroupName> groups, boolean groupsUnknown) {
        return groupsUnknown && groups.isEmpty() && call.siteLevel().covers(FeatureLevel.UNKNOWN_DENIES);
    }

    /**
     * Returns where a portal's visitor is. The gateway is the caller, so it cannot name another one.
     *
     * @param clientAddress empty if the caller names none
     */
    public static SignInSource source(Call call, String clientAddress) {
        String caller = call.origin().map(Origin::identity).orElse("");
        return new SignInSource(
                clientAddress.isEmpty() ? "" : address(clientAddress),
                caller.startsWith(COMMON_NAME) ? caller.substring(COMMON_NAME.length()) : caller);
    }

    /** Returns an IP address as it was given. */
    static String address(String text) {
        if (text.contains("%") || !InetAddresses.isInetAddress(text)) {
            throw new IllegalArgumentException("must be an IP address without a zone");
        }
        return text;
    }

    /** Returns the person's account at a provider; empty for other methods. */
    public static Optional<ProviderAccount> account(CreateSignInRequest request) {
        return Optional.of(request.getSubject())
                .filter(subject -> !subject.isEmpty())
                .map(subject ->
                        new ProviderAccount(SignInToken.sha256(request.getProvider()), SignInToken.sha256(subject)));
    }

    /** Returns the hash of a browser's secret; empty for none. */
    public static String browserSha256(String secret) {
        if (secret.length() > MAX_BROWSER_SECRET) {
            throw new IllegalArgumentException("must have at most " + MAX_BROWSER_SECRET + " characters");
        }
        return secret.isEmpty() ? "" : SignInToken.sha256(secret);
    }
}
