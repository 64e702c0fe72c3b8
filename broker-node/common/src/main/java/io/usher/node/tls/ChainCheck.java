package io.usher.node.tls;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertStore;
import java.security.cert.Certificate;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks again, and remembers, whether the certificate of an open connection is from one of some CAs. Thread-safe. */
final class ChainCheck {

    /** Enough for the largest site. */
    private static final int REMEMBERED = 50_000;

    private final Set<X509Certificate> authorities;
    private final LoadingCache<List<Certificate>, Boolean> checked =
            CacheBuilder.newBuilder().maximumSize(REMEMBERED).build(CacheLoader.from(this::check));

    ChainCheck(Set<X509Certificate> authorities) {
        this.authorities = Set.copyOf(authorities);
    }

    /** @param chain as a handshake has verified it */
    boolean accepts(Certificate... chain) {
        return checked.getUnchecked(List.of(chain));
    }

    private boolean check(List<Certificate> chain) {
        X509Certificate own = (X509Certificate) chain.get(0);
        X509CertSelector target = new X509CertSelector();
        target.setCertificate(own);
        try {
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(
                    authorities.stream().map(ca -> new TrustAnchor(ca, null)).collect(Collectors.toSet()), target);
            parameters.setRevocationEnabled(false);
            // Only the issuer is in question: an open connection outlives the expiry of its certificate.
            parameters.setDate(own.getNotAfter());
            parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
            CertPathBuilder.getInstance("PKIX").build(parameters);
            return true;
        } catch (CertPathBuilderException e) {
            return false;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform must have PKIX", e);
        }
    }
}
