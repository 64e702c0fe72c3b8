package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIdentity;
import io.usher.core.model.host.HostTrust;
import io.usher.core.model.host.IdentityProof;

/** Records an identity of an agentless host. The first is trusted unless its proof is missing; another needs one. */
public record RecordHostIdentity(HostId id, HostIdentity identity, IdentityProof proof) implements Command {

    /** Returns what will be on record for the host. */
    public HostTrust appliedTo(Host host) {
        return host.trust().map(known -> known.after(identity, proof)).orElseGet(() -> HostTrust.of(identity, proof));
    }

    /** Otherwise a machine that keeps changing its certificate could fill the audit log. */
    @Override
    public boolean isExemptFromAudit() {
        return proof == IdentityProof.NONE || proof == IdentityProof.MISSING;
    }

    @Override
    public FeatureLevel needs() {
        return proof == IdentityProof.MISSING ? FeatureLevel.PROVEN_FIRST_IDENTITY : Command.super.needs();
    }
}
