package io.usher.node.api.siteconfig;

import com.google.common.hash.Hashing;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.security.SignInMethod;
import io.usher.node.api.error.ApiException;
import io.usher.node.configstore.ConfiguredMethods;
import io.usher.node.configstore.Keyring;
import io.usher.node.factor.SiteKey;
import io.usher.node.siteconfig.ConfigCatalog;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import java.util.List;
import java.util.Optional;

/** A change of the configuration with the site keys that it needs, so that it becomes a command without waiting. */
public final class PreparedUpdate {
    private final ConfigCatalog catalog;
    private final UpdateSiteConfigRequest request;
    private final Keyring keyring;
    private final Optional<SiteKey> sealingKey;

    /** @param sealingKey empty if the request has no secret */
    PreparedUpdate(
            ConfigCatalog catalog, UpdateSiteConfigRequest request, Keyring keyring, Optional<SiteKey> sealingKey) {
        this.catalog = catalog;
        this.request = request;
        this.keyring = keyring;
        this.sealingKey = sealingKey;
    }

    /** Returns the fingerprint of a request with this change. The log keeps it, so with a secret it is keyed. */
    public long fingerprint(byte[] message) {
        return sealingKey
                .map(key -> key.fingerprint(message))
                .orElseGet(() -> Hashing.sha256().hashBytes(message).asLong());
    }

    /** Returns the command for a configuration, or throws if the changes do not fit it. */
    public UpdateSiteConfig command(SiteConfig current) {
        String etag = request.getEtag();
        if (!etag.isEmpty() && !etag.equals(current.changed().toString())) {
            throw ApiException.of(
                    Refusal.of(RefusalReason.ETAG_MISMATCH, "expected", etag, "found", current.changed()));
        }
        SiteKey key = sealingKey.orElseGet(SiteKey::create);
        SiteConfig after = new ConfigDraft(current, keyring, key, request.getChangesList()).toSave(catalog);
        return replacement(after, new ConfiguredMethods(current).endedBy(after));
    }

    /** Returns the command that stores a configuration under the fingerprint of this request. */
    UpdateSiteConfig replacement(SiteConfig config, List<SignInMethod> ended) {
        byte[] asked =
                request.toBuilder().clearRequestId().clearValidateOnly().build().toByteArray();
        return new UpdateSiteConfig(Optional.of(config.changed()), config.entries(), fingerprint(asked), ended);
    }
}
