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
import io.usher.node.siteconfig.section.HostAccountsSection;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import java.util.List;
import java.util.Optional;

/** A change of the configuration with the site keys that it needs, so that it becomes a command without waiting. */
public final class PreparedUpdate {
    private static final SiteConfigValue NO_HOST_ACCOUNTS = SiteConfigValue.newBuilder()
            .setKey(HostAccountsSection.ENABLED.name())
            .addValues("false")
            .build();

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
        ConfiguredMethods methods = new ConfiguredMethods(current);
        SiteConfig after = new ConfigDraft(current, keyring, key, request.getChangesList()).toSave(catalog);
        if (methods.fallsBackIn(after)) {
            after = new ConfigDraft(after, keyring, key, List.of(NO_HOST_ACCOUNTS)).toSave(catalog);
        }
        return replacement(after, methods.endedBy(after));
    }

    /** Returns a warning if the change leaves no way to sign in, and has not turned host accounts off itself. */
    public List<String> warnings(SiteConfig after) {
        List<SiteConfigValue> changes = request.getChangesList();
        boolean isUnexpected = new ConfiguredMethods(after).enabled().isEmpty()
                && changes.stream().anyMatch(change -> change.getKey().startsWith("sign-in."))
                && !changes.contains(NO_HOST_ACCOUNTS);
        return isUnexpected
                ? List.of("no sign-in method is left, and host accounts stay off; to turn them on, run"
                        + " 'usher site config set sign-in.host-accounts=true'")
                : List.of();
    }

    /** Returns the command that stores a configuration under the fingerprint of this request. */
    UpdateSiteConfig replacement(SiteConfig config, List<SignInMethod> ended) {
        byte[] asked =
                request.toBuilder().clearRequestId().clearValidateOnly().build().toByteArray();
        return new UpdateSiteConfig(Optional.of(config.changed()), config.entries(), fingerprint(asked), ended);
    }
}
