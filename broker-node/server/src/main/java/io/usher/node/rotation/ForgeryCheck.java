package io.usher.node.rotation;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.usher.node.pki.ProgramCertificate;
import io.usher.node.pki.Succession;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * During a rotation the old CA vouches for nobody new: its key may be stolen, so its certificates count only with a
 * name and key that the site has recorded. Thread-safe.
 */
final class ForgeryCheck {

    /** Outside a rotation. */
    static final ForgeryCheck NONE = new ForgeryCheck(List.of(), Set.of());

    /** Enough for the largest site. */
    private static final int REMEMBERED = 50_000;

    private final List<X509Certificate> outgoing;
    private final Set<ShownHolder> known;
    private final Cache<List<Certificate>, Boolean> verdicts =
            CacheBuilder.newBuilder().maximumSize(REMEMBERED).build();

    private ForgeryCheck(List<X509Certificate> outgoing, Set<ShownHolder> known) {
        this.outgoing = List.copyOf(outgoing);
        this.known = Set.copyOf(known);
    }

    /** Returns the check for these CAs and holders; this one, with its verdicts, if they have not changed. */
    ForgeryCheck updated(List<X509Certificate> nowOutgoing, Set<ShownHolder> nowKnown) {
        return outgoing.equals(nowOutgoing) && known.equals(nowKnown) ? this : new ForgeryCheck(nowOutgoing, nowKnown);
    }

    boolean isActive() {
        return !outgoing.isEmpty();
    }

    /** Cheap enough to be called for every message. */
    boolean refuses(SSLSession session) {
        if (!isActive()) {
            return false;
        }
        try {
            return verdicts.asMap().computeIfAbsent(List.of(session.getPeerCertificates()), this::isForged);
        } catch (SSLPeerUnverifiedException e) {
            // The caller showed no certificate.
            return false;
        }
    }

    /** Looks at the whole chain, since the old key could have signed an intermediate CA. */
    private boolean isForged(List<Certificate> chain) {
        boolean isOfOld = chain.stream()
                .anyMatch(
                        shown -> outgoing.stream().anyMatch(ca -> Succession.isSignedBy(ca, (X509Certificate) shown)));
        // The key of a program is checked against its credential at all times.
        return isOfOld
                && ProgramCertificate.of((X509Certificate) chain.get(0)).isEmpty()
                && ShownHolder.of((X509Certificate) chain.get(0))
                        .filter(known::contains)
                        .isEmpty();
    }
}
