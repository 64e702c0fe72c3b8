package io.usher.node.api.gateway;

import io.usher.core.state.BrokerView;
import io.usher.node.api.mapping.PortalLinks;
import io.usher.node.pki.PemContents;
import io.usher.node.pki.SharedCertificate;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Issues the certificate of the shared address, and caches it, since every portal asks often. Thread-safe. */
public final class SharedCertificates {
    private final Optional<TlsDirectory> directory;
    private final Executor disk;
    private List<Object> cachedInputs = List.of();
    private String cached = "";

    /** @param directory empty if the site has no CA of its own */
    public SharedCertificates(Optional<TlsDirectory> directory, Executor disk) {
        this.directory = directory;
        this.disk = disk;
    }

    /** Only administrators choose the names: the address, and the host in links to the portal. */
    static Optional<SharedCertificate> wanted(BrokerView view, Instant now) {
        return view.sharedAddress().map(address -> {
            String url = PortalLinks.url(view);
            String host = url.replaceAll("^https://\\[?|]?(:[0-9]+)?$", "");
            return SharedCertificate.at(
                    now, List.of(address.host(), host), Instant.ofEpochMilli(address.createdMillis()));
        });
    }

    /** Returns key and certificates in PEM; empty if there is no address, or this broker has no CA key. */
    CompletionStage<String> issue(Optional<SharedCertificate> wanted) {
        return wanted.isEmpty() || directory.isEmpty()
                ? CompletableFuture.completedFuture("")
                : CompletableFuture.supplyAsync(
                        () -> issue(wanted.get(), directory.get().authorityKey()), disk);
    }

    /** Reads the key each time, because a rotation replaces it. */
    private synchronized String issue(SharedCertificate wanted, Path keyFile) {
        if (!Files.exists(keyFile)) {
            return "";
        }
        try {
            PrivateKey key = PemContents.read(keyFile).key();
            if (!cachedInputs.equals(List.of(wanted, key))) {
                cached = wanted.issue(key);
                cachedInputs = List.of(wanted, key);
            }
            return cached;
        } catch (IOException | GeneralSecurityException e) {
            // The message of the cause could quote the key.
            throw new IllegalStateException(
                    "cannot issue the shared certificate with " + keyFile + ": " + e.getClass());
        }
    }
}
