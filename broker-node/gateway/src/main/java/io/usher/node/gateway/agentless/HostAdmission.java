package io.usher.node.gateway.agentless;

import io.usher.node.agent.Agent;
import io.usher.node.agent.Entry;
import io.usher.node.agent.session.ProxiedSessions;
import io.usher.node.rdp.Admission;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.Reason;
import io.usher.node.rdp.TicketPolicy;
import io.usher.proto.v1.ReportHostIdentityResponse.Verdict;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Admits the users of an agentless host by their tickets, and tracks their connections. Thread-safe.
 *
 * @param takePortalLogon tells, once, whether the next client of sessions/{session} is a portal
 */
record HostAdmission(Agent agent, ProxiedSessions sessions, IdentityCheck identity, Predicate<String> takePortalLogon)
        implements TicketPolicy {

    @Override
    public CompletionStage<Admission> admit(String token, InetSocketAddress client) {
        return agent.clients().admit(token, client.getAddress()).thenCompose(this::verified);
    }

    private CompletionStage<Admission> verified(Entry entry) {
        if (!(entry instanceof Entry.Granted granted)) {
            return CompletableFuture.completedFuture(
                    new Admission.Refused(new Reason.Other(((Entry.Denied) entry).reason())));
        }
        return identity.verify().thenApply(verdict -> admission(granted, verdict));
    }

    private Admission admission(Entry.Granted granted, Verdict verdict) {
        boolean isPortal = takePortalLogon.test("sessions/" + granted.session());
        boolean isTrusted = verdict == Verdict.VERDICT_TRUSTED;
        TrackedConnection connection = new TrackedConnection(this, granted, isTrusted, isPortal);
        agent.clients().connected(granted.session()).thenRun(connection::closeUnlessArrived);
        if (!isTrusted && !(isPortal && verdict == Verdict.VERDICT_KERBEROS_ONLY)) {
            // As with a host that does not answer, a new session ends, so that its user can go elsewhere.
            connection.left(false);
            return new Admission.Refused(GatewayReason.HOST_CERTIFICATE);
        }
        return new Admission.Admitted(granted.session().toString(), connection);
    }

    @Override
    public void turnedAway(String token) {
        agent.clients().turnAway(token);
    }
}
