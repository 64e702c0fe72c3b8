package io.usher.node.power.reconcile;

import com.google.common.hash.Hashing;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.host.HostId;
import io.usher.node.config.Address;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.power.DriverException;
import io.usher.node.power.clone.CloneOrder;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/** Makes what a clone needs to join the site: its name and a token for that name alone. */
public record CloneSeeds(SiteId site, Optional<TlsDirectory> tls) {
    private static final int SECRET_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** @param tokenSha256 all of it that the log gets */
    record Seed(String text, String tokenSha256) {
        /** Without the secret. */
        @Override
        public String toString() {
            return tokenSha256;
        }
    }

    /** Names as many brokers as fit into a serial number. */
    Seed create(HostId host, List<String> brokers) throws DriverException {
        byte[] secret = new byte[SECRET_BYTES];
        RANDOM.nextBytes(secret);
        byte[] authority = fingerprint();
        for (int count = Math.min(brokers.size(), JoinTokenText.MAX_BROKERS); count > 0; count--) {
            List<Address> addresses =
                    brokers.stream().limit(count).map(Address::parse).toList();
            String text = host + " "
                    + JoinTokenText.ofClone(site.value(), addresses, authority, host.value(), secret)
                            .text();
            if (text.length() <= CloneOrder.MAX_SEED) {
                return new Seed(text, Hashing.sha256().hashBytes(secret).toString());
            }
        }
        throw new DriverException("no broker has an address that is short enough for the join token of a clone");
    }

    private byte[] fingerprint() throws DriverException {
        try {
            Optional<SiteAuthority> authority = tls.isPresent() ? SiteAuthority.in(tls.get()) : Optional.empty();
            return authority
                    .orElseThrow(() -> new DriverException(
                            "the primary broker has no CA of the site, so a clone could not join; templates need a"
                                    + " site from 'usher site create'"))
                    .fingerprint();
        } catch (IOException e) {
            throw new DriverException("the primary broker cannot read the site's CA");
        }
    }
}
