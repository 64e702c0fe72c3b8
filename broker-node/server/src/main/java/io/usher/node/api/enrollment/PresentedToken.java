package io.usher.node.api.enrollment;

import io.usher.core.model.LogPosition;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.mapping.Names;
import io.usher.proto.v1.EnrollRequest;

/**
 * The join token of an enrollment request: all that is read from a caller who has not proved anything yet.
 *
 * @param secretSha256 SHA-256 of the secret, in hexadecimal
 */
record PresentedToken(LogPosition id, String secretSha256) {

    private static final int MAX_SECRET_BYTES = 64;

    static PresentedToken of(EnrollRequest request) {
        String secret = secretSha256(request);
        return new PresentedToken(
                new FieldChecks().required("join_token", () -> Names.joinToken(request.getJoinToken())), secret);
    }

    static String secretSha256(EnrollRequest request) {
        if (request.getSecret().size() > MAX_SECRET_BYTES) {
            throw InvalidFieldsException.of("secret", "must have at most " + MAX_SECRET_BYTES + " bytes");
        }
        return JoinTokenMapping.hex(JoinTokenMapping.sha256(request.getSecret()));
    }
}
