package io.usher.node.api.factor;

import io.usher.core.model.NetworkAddress;
import io.usher.core.model.security.SignInMethod;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.EnumMapping;
import io.usher.node.factor.Passkeys;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.FactorClient;
import io.usher.proto.v1.SignIn;
import java.util.List;
import java.util.Optional;

/**
 * The checked form of {@link FactorClient}. Secrets go no further than this class: only their hashes do.
 *
 * @param linkSha256 empty without a link
 * @param acceptedMethods empty for all
 */
record Browser(
        String tokenSha256, String address, String origin, String linkSha256, List<SignIn.Method> acceptedMethods) {

    private static final EnumMapping<SignInMethod, SignIn.Method> METHODS =
            EnumMapping.of(SignInMethod.class, SignIn.Method.class, "METHOD_");
    private static final int MAX_ADDRESS = 64;
    private static final int MAX_ORIGIN = 300;

    static Browser of(FactorClient client) {
        FieldChecks checks = new FieldChecks();
        if (!SignInToken.isWellFormed(client.getToken())) {
            checks.violate("client.token", "must be " + SignInToken.PREFIX + " and 32 bytes in base64url");
        }
        String address = client.getAddress();
        if (!address.isEmpty()
                && (address.length() > MAX_ADDRESS
                        || NetworkAddress.parse(address).isEmpty())) {
            checks.violate("client.address", "must be an IP address");
        }
        if (client.getOrigin().length() > MAX_ORIGIN) {
            checks.violate("client.origin", "must have at most " + MAX_ORIGIN + " characters");
        }
        String link = client.getLinkSecret();
        return checks.result(() -> new Browser(
                SignInToken.sha256(client.getToken()),
                // The zone of an IPv6 address is free text.
                address.replaceFirst("(?s)%.*", ""),
                client.getOrigin(),
                link.isEmpty() ? "" : SignInToken.sha256(link),
                client.getAcceptedMethodsList()));
    }

    /** Whether its portal has a method. */
    boolean accepts(SignInMethod method) {
        return acceptedMethods.isEmpty() || acceptedMethods.contains(METHODS.toProto(method));
    }

    Optional<Passkeys> passkeys(Applicant applicant) {
        return Passkeys.at(origin, applicant.own());
    }

    Passkeys requirePasskeys(Applicant applicant) {
        FieldChecks checks = new FieldChecks();
        Optional<Passkeys> passkeys = passkeys(applicant);
        if (passkeys.isEmpty()) {
            checks.violate("client.origin", "must be https:// and a DNS name for passkeys");
        }
        return checks.result(passkeys::orElseThrow);
    }
}
