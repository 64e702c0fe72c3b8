package io.usher.node.api.siteconfig;

import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.Reply;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.model.LogPosition;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.SiteConfig;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Update;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.configstore.Keyring;
import io.usher.node.factor.SiteKey;
import io.usher.node.replication.Freshness;
import io.usher.node.siteconfig.ConfigCatalog;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.UpgradeSection;
import io.usher.node.wire.AlwaysOn;
import io.usher.node.wire.ConfigTexts;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import io.usher.proto.v1.UpdateSiteConfigResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Changes the configuration: reads it, applies the caller's changes, and replaces it under the etag that was read. */
public final class ConfigUpdates {
    private final ConfigCatalog catalog;
    private final ConfigStore store;

    public ConfigUpdates(ConfigCatalog catalog, ConfigStore store) {
        this.catalog = catalog;
        this.store = store;
    }

    /** Carries out a request of the present caller. If it has validate_only, the call must be a dry run. */
    public CompletionStage<UpdateSiteConfigResponse> run(Call call, UpdateSiteConfigRequest request) {
        Caller caller = Caller.current();
        List<RequestId> ids = Update.attemptsOf(Call.requestId(request.getRequestId()));
        return prepare(call, request, request.getValidateOnly())
                .thenCompose(update -> new Attempts(call, caller, update, request.getAllowLockout()).run(ids));
    }

    /** Checks the form of a request, and fetches the site keys that it needs. */
    public CompletionStage<PreparedUpdate> prepare(Call call, UpdateSiteConfigRequest request, boolean isDryRun) {
        FieldChecks checks = new FieldChecks();
        if (request.getChangesCount() == 0) {
            checks.violate("changes", "must name at least one key");
        }
        ConfigDraft.checkShape(checks, catalog.keys(), request.getChangesList());
        checks.required("etag", () -> Names.optional(request.getEtag(), LogPosition::parse));
        ConfigValues given = new ConfigValues(ConfigTexts.fromProto(request.getChangesList()));
        boolean hasSecret = catalog.keys().stream().anyMatch(key -> key.isSecret() && given.isSet(key));
        return call.read(Freshness.LINEARIZABLE, view -> view.config().sealingKeys())
                .thenCompose(used -> store.keyring(used.value()))
                .thenCompose(keyring -> hasSecret
                        ? sealingKey(keyring, isDryRun)
                                .thenApply(key -> new PreparedUpdate(catalog, request, keyring, Optional.of(key)))
                        : CompletableFuture.completedFuture(
                                new PreparedUpdate(catalog, request, keyring, Optional.empty())));
    }

    /** A key in use comes first, so that a retry at another broker has the same fingerprint. */
    private CompletionStage<SiteKey> sealingKey(Keyring inUse, boolean isDryRun) {
        if (!inUse.keys().isEmpty()) {
            return CompletableFuture.completedFuture(inUse.keys().get(0));
        }
        // A command that will not be stored needs no key on disk.
        if (isDryRun) {
            return CompletableFuture.completedFuture(SiteKey.create());
        }
        return store.keyForSealing()
                .thenApply(key -> key.orElseThrow(() -> ApiException.of(ErrorReason.ERROR_REASON_NOT_READY)));
    }

    private record Current(SiteConfig config, boolean isAnswered, SignInLockouts lockouts, EndedSignIns signIns) {}

    /** As in {@link Update}, each attempt has a request id of its own, so a retry passes through the same answers. */
    private record Attempts(Call call, Caller caller, PreparedUpdate update, boolean allowsLockout) {

        CompletionStage<UpdateSiteConfigResponse> run(List<RequestId> ids) {
            return call.read(
                            Freshness.LINEARIZABLE,
                            view -> new Current(
                                    view.config(),
                                    view.answer(ids.get(0)).isPresent(),
                                    SignInLockouts.of(view, caller),
                                    EndedSignIns.of(view)))
                    .thenCompose(found -> submit(found.value(), ids));
        }

        private CompletionStage<UpdateSiteConfigResponse> submit(Current current, List<RequestId> ids) {
            SiteConfig before = current.config();
            // For a retry the log has the answer, and compares only the fingerprint.
            UpdateSiteConfig command =
                    current.isAnswered() ? update.replacement(before, List.of()) : update.command(before);
            SiteConfig after = new SiteConfig(command.entries(), before.changed());
            List<String> warnings = current.lockouts().require(after, allowsLockout);
            return call.submit(command, ids.get(0))
                    .thenCompose(committed -> isConflict(committed.reply()) && ids.size() > 1
                            ? run(ids.subList(1, ids.size()))
                            : CompletableFuture.completedFuture(UpdateSiteConfigResponse.newBuilder()
                                    .setHeader(call.header(Call.accepted(committed)))
                                    .addAllChangedKeys(after.differences(before))
                                    .addAllWarnings(warnings)
                                    .addAllWarnings(update.warnings(after))
                                    .addAllWarnings(ignored(before, after))
                                    .addAllWarnings(current.signIns().warnings(after))
                                    .setEndedSignIns(current.signIns().count(after))
                                    .build()));
        }

        private static List<String> ignored(SiteConfig before, SiteConfig after) {
            String key = UpgradeSection.CONDITIONS.name();
            return after.values(key).contains("false") && !before.values(key).contains("false")
                    ? List.of(AlwaysOn.notice(key))
                    : List.of();
        }

        private static boolean isConflict(Reply reply) {
            return reply instanceof Refusal refusal && refusal.reason() == RefusalReason.ETAG_MISMATCH;
        }
    }
}
