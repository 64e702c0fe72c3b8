package io.usher.node.api.enrollment;

import com.google.protobuf.ByteString;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.JoinTokenSettings;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.Holder;
import io.usher.node.pki.SiteAuthority;
import io.usher.proto.v1.EnrollRequest;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A validated enrollment request.
 *
 * @param key for its certificate
 * @param peerKey for the traffic between brokers
 * @param pool that it names
 * @param noPortal whether a gateway does without the role of a portal
 */
record JoinRequest(
        String id,
        List<String> addresses,
        PublicKey key,
        Optional<PublicKey> peerKey,
        Optional<PoolId> pool,
        boolean noPortal) {

    private static final int MAX_ADDRESSES = 16;

    JoinRequest {
        addresses = List.copyOf(addresses);
    }

    static JoinRequest of(EnrollRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<PublicKey> key = checks.check("certificate_request", () -> key(request.getCertificateRequest()));
        Supplier<Optional<PublicKey>> peerKey = checks.check(
                "peer_certificate_request",
                () -> request.getPeerCertificateRequest().isEmpty()
                        ? Optional.empty()
                        : Optional.of(key(request.getPeerCertificateRequest())));
        Supplier<Optional<PoolId>> pool = checks.check("pool", () -> Names.optional(request.getPool(), Names::pool));
        if (request.getAddressesCount() > MAX_ADDRESSES) {
            checks.violate("addresses", "must be at most " + MAX_ADDRESSES);
        }
        return checks.result(() -> new JoinRequest(
                request.getId(),
                request.getAddressesList(),
                key.get(),
                peerKey.get(),
                pool.get(),
                request.getNoPortal()));
    }

    static PublicKey key(ByteString request) {
        try {
            return CertificateRequest.key(request.toByteArray());
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns a key as the site records it. */
    static String sha256(PublicKey key) {
        return JoinTokenMapping.hex(JoinTokenMapping.sha256(ByteString.copyFrom(key.getEncoded())));
    }

    /** Returns the pool of a host: that of the token, or that which the host names. */
    Optional<PoolId> pool(JoinToken known) {
        Optional<PoolId> fixed = known.settings().pool();
        FieldChecks checks = new FieldChecks();
        if (known.settings().purpose() != JoinPurpose.HOST) {
            if (pool.isPresent()) {
                checks.violate("pool", "must be empty: the token is not for hosts");
            }
        } else if (fixed.isEmpty() && pool.isEmpty()) {
            checks.violate("pool", "must name the pool of the host, since the token names none");
        } else if (fixed.isPresent() && pool.isPresent() && !pool.equals(fixed)) {
            checks.violate(
                    "pool",
                    "must be empty or " + Names.of(fixed.get())
                            + ", the pool of the token; 'usher token create host' creates a token for another pool");
        }
        return checks.result(() -> fixed.or(() -> pool));
    }

    /** Returns who the certificate is for. Only brokers have addresses in it. */
    Holder holder(JoinTokenSettings settings) {
        FieldChecks checks = new FieldChecks();
        Supplier<Holder> holder = checks.check("id", () -> switch (settings.purpose()) {
            case BROKER -> SiteAuthority.holderOfBroker(new BrokerId(id).value(), addresses);
            case HOST -> new Holder(new HostId(id).value(), List.of(SiteAuthority.AGENTS), List.of());
            // Named like brokers and hosts.
            case GATEWAY -> SiteAuthority.holderOfGateway(new HostId(id).value(), !noPortal && !settings.noPortal());
            case USER -> JoinTokenMapping.holder(settings.user().orElseThrow(), settings.groups());
        });
        boolean isBroker = settings.purpose() == JoinPurpose.BROKER;
        if (isBroker && addresses.isEmpty()) {
            checks.violate("addresses", "must specify the address of the broker");
        }
        if (isBroker != peerKey.isPresent()) {
            checks.violate("peer_certificate_request", "is required for brokers and not allowed for others");
        }
        return checks.result(holder);
    }

    /** The same for a clone, whose token is for one name. */
    Holder holderOfClone(HostId host, CloneIdentity identity) {
        FieldChecks checks = new FieldChecks();
        if (!id.equals(host.value())) {
            checks.violate("id", "must be " + host + ", the host of the token");
        }
        if (peerKey.isPresent()) {
            checks.violate("peer_certificate_request", "is required for brokers and not allowed for others");
        }
        return checks.result(() -> new Holder(
                host.value(), List.of(SiteAuthority.AGENTS, SiteAuthority.CLONE_PREFIX + identity.uuid()), List.of()));
    }
}
