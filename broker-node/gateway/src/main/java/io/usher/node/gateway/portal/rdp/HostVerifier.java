package io.usher.node.gateway.portal.rdp;

import io.usher.client.SiteClient;
import io.usher.proto.v1.HostIdentity;
import io.usher.proto.v1.PrepareLogonResponse;
import io.usher.proto.v1.ReportHostIdentityResponse.Verdict;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HexFormat;

/** Decides whether the other end of a connection may receive credentials. Its futures complete on the event loop. */
@FunctionalInterface
public interface HostVerifier {

    Future<Verdict> verify(HostIdentity presented);

    /** Called when a logon with Kerberos has proved the identity. */
    default void provenByKerberos(HostIdentity presented) {}

    /** Trusts only the certificate with this SHA-256, which the host's agent has reported. */
    static HostVerifier pinned(byte[] sha256) {
        String expected = HexFormat.of().formatHex(sha256);
        return presented -> Future.succeededFuture(
                presented.getCertificateSha256().equals(expected)
                        ? Verdict.VERDICT_TRUSTED
                        : Verdict.VERDICT_UNTRUSTED);
    }

    /** Returns the verifier for a prepared logon. To be called on the connection's event loop. */
    static HostVerifier of(PrepareLogonResponse logon, SiteClient brokers) {
        return logon.getHostToVerify().isEmpty()
                ? pinned(logon.getCertificateSha256().toByteArray())
                : new SiteHostVerifier(brokers, logon.getHostToVerify(), Vertx.currentContext());
    }
}
