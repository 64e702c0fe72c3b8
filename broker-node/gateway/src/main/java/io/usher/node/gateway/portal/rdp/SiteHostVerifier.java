package io.usher.node.gateway.portal.rdp;

import io.usher.client.SiteClient;
import io.usher.node.gateway.CallFailures;
import io.usher.node.rdp.GatewayReason;
import io.usher.proto.v1.HostIdentity;
import io.usher.proto.v1.HostIdentityServiceGrpc;
import io.usher.proto.v1.HostTrust.Proof;
import io.usher.proto.v1.ReportHostIdentityRequest;
import io.usher.proto.v1.ReportHostIdentityResponse;
import io.usher.proto.v1.ReportHostIdentityResponse.Verdict;
import io.vertx.core.Context;
import io.vertx.core.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the brokers compare an agentless host with its recorded identity.
 *
 * @param host hosts/{host}
 */
record SiteHostVerifier(SiteClient brokers, String host, Context context) implements HostVerifier {

    private static final Logger LOG = LoggerFactory.getLogger(SiteHostVerifier.class);

    @Override
    public Future<Verdict> verify(HostIdentity presented) {
        return report(presented, Proof.PROOF_NONE)
                .recover(cause -> Future.failedFuture(new RelayException(
                        GatewayReason.UNAVAILABLE, "could not verify " + host + ": " + CallFailures.message(cause))));
    }

    @Override
    public void provenByKerberos(HostIdentity presented) {
        report(presented, Proof.PROOF_KERBEROS)
                .onFailure(cause ->
                        LOG.warn("could not record the certificate of {}: {}", host, CallFailures.message(cause)));
    }

    private Future<Verdict> report(HostIdentity presented, Proof proof) {
        ReportHostIdentityRequest request = ReportHostIdentityRequest.newBuilder()
                .setName(host)
                .setIdentity(presented)
                .setProof(proof)
                .build();
        return Future.fromCompletionStage(
                        brokers.callAsync(HostIdentityServiceGrpc.getReportHostIdentityMethod(), request), context)
                .map(ReportHostIdentityResponse::getVerdict);
    }
}
