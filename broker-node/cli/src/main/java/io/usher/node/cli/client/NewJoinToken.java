package io.usher.node.cli.client;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.usher.node.config.Address;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.proto.v1.CreateJoinTokenRequest;
import io.usher.proto.v1.CreateJoinTokenResponse;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.JoinToken;
import java.security.SecureRandom;

/**
 * A join token that was just created. Its secret is made here, and the site gets nothing but a hash.
 *
 * @param response what the site answered
 * @param text the line to copy, with the secret in it
 */
public record NewJoinToken(CreateJoinTokenResponse response, String text) {
    /** Installs all that a host needs on Debian or Ubuntu before it can join. */
    public static final String HOST_INSTALL_COMMAND = "apt install ./usher.deb ./usher-host.deb xfce4";

    private static final int SECRET_BYTES = 16;

    /** Creates one. */
    public static NewJoinToken create(BrokerClient broker, JoinToken token) {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        CreateJoinTokenResponse response = broker.call(
                EnrollmentServiceGrpc.getCreateJoinTokenMethod(),
                CreateJoinTokenRequest.newBuilder()
                        .setJoinToken(token)
                        .setSecretSha256(ByteString.copyFrom(
                                Hashing.sha256().hashBytes(secret).asBytes()))
                        .build());
        return new NewJoinToken(response, text(response, secret));
    }

    private static String text(CreateJoinTokenResponse response, byte... secret) {
        return new JoinTokenText(
                        response.getJoinToken().getPurpose(),
                        response.getSite(),
                        response.getApiAddressesList().stream()
                                .limit(JoinTokenText.MAX_BROKERS)
                                .map(Address::parse)
                                .toList(),
                        response.getAuthoritySha256(),
                        response.getJoinToken().getName(),
                        ByteString.copyFrom(secret))
                .text();
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return response.getJoinToken().getName();
    }
}
