package io.usher.node.api.membership;

import io.usher.core.command.Answer.SiteAnswer;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.command.Refusal;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.SiteMapping;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.wire.CallFailures;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpgradeSiteRequest;
import io.usher.proto.v1.UpgradeSiteResponse;
import io.usher.proto.v1.UpgradeSiteResponse.BrokerLevel;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the feature level of the site, after a backup. A broker stops at a level that it does not support, so every
 * broker is asked at that moment, and all have to answer. Thread-safe.
 */
public final class SiteUpgrade {

    /** The detail of a refusal that names the brokers which hold the level back. */
    static final String HOLDERS = "held_back_by";

    private static final Logger LOG = LoggerFactory.getLogger(SiteUpgrade.class);

    private final PrimaryCalls primary;
    private final SupportedLevels levels;
    private final Supplier<CompletionStage<Path>> backup;

    /**
     * Raises nothing yet.
     *
     * @param primary forwards calls that only the primary can serve
     * @param backup saves the state on this broker, and returns the file
     */
    public SiteUpgrade(PrimaryCalls primary, SupportedLevels levels, Supplier<CompletionStage<Path>> backup) {
        this.primary = primary;
        this.levels = levels;
        this.backup = backup;
    }

    public CompletionStage<UpgradeSiteResponse> run(Call call, UpgradeSiteRequest request) {
        FeatureLevel wanted = wanted(request);
        if (request.getValidateOnly()) {
            return call.read(Freshness.STALE, BrokerView::site)
                    .thenCompose(found -> levels.ask(wanted)
                            .thenApply(asked -> response(site(found), wanted, asked)
                                    .setHeader(call.header(found))
                                    .build()));
        }
        UpgradeSiteRequest exact =
                request.toBuilder().setFeatureLevel(wanted.value()).build();
        return primary.serve(call, SiteServiceGrpc.getUpgradeSiteMethod(), exact, control -> raise(call, wanted));
    }

    /** Asks the brokers again after the backup, during which one may have been rolled back. */
    CompletionStage<UpgradeSiteResponse> raise(Call call, FeatureLevel wanted) {
        return call.read(Freshness.LINEARIZABLE, BrokerView::site)
                .thenApply(SiteUpgrade::site)
                .thenCompose(site -> site.featureLevel().covers(wanted)
                        ? levels.ask(wanted)
                        : checked(site, wanted)
                                .thenCompose(asked -> commit(call.asDryRun(), wanted, asked))
                                .thenCompose(allowed -> saved(site))
                                .thenCompose(file -> checked(site, wanted)))
                .thenCompose(asked -> commit(call, wanted, asked));
    }

    private CompletionStage<Path> saved(Site site) {
        return backup.get().handle((file, failure) -> {
            if (failure == null) {
                LOG.info("saved the state at feature level {} as {}", site.featureLevel(), file);
                return file;
            }
            if (CallFailures.unwrap(failure) instanceof UncheckedIOException e) {
                throw ApiException.of(
                        ErrorReason.ERROR_REASON_UPGRADE_BACKUP_FAILED,
                        new Detail("detail", String.valueOf(e.getCause())));
            }
            throw new CompletionException(CallFailures.unwrap(failure));
        });
    }

    private static FeatureLevel wanted(UpgradeSiteRequest request) {
        FieldChecks checks = new FieldChecks();
        return request.getFeatureLevel() == 0
                ? FeatureLevel.highest()
                : checks.required("feature_level", () -> new FeatureLevel(request.getFeatureLevel()));
    }

    private static Site site(ReadResult<Optional<Site>> found) {
        return found.value().orElseThrow(() -> ApiException.of(Refusal.of(RefusalReason.SITE_NOT_FOUNDED)));
    }

    private CompletionStage<List<BrokerLevel>> checked(Site site, FeatureLevel wanted) {
        return levels.ask(wanted).thenApply(asked -> {
            List<BrokerLevel> holders =
                    asked.stream().filter(BrokerLevel::getHoldsBack).toList();
            if (!holders.isEmpty()) {
                throw ApiException.of(
                        ErrorReason.ERROR_REASON_FEATURE_LEVEL_HELD_BACK,
                        new Detail("level", site.featureLevel().toString()),
                        new Detail("asked", wanted.toString()),
                        new Detail(
                                HOLDERS, holders.stream().map(SiteUpgrade::text).collect(Collectors.joining(", "))));
            }
            return asked;
        });
    }

    private static String text(BrokerLevel holder) {
        return holder.getError().isEmpty()
                ? holder.getBroker() + " (version " + holder.getVersion() + ", level " + holder.getHighestFeatureLevel()
                        + ")"
                : holder.getBroker() + " (" + holder.getError() + ")";
    }

    private static CompletionStage<UpgradeSiteResponse> commit(
            Call call, FeatureLevel wanted, List<BrokerLevel> asked) {
        return call.submit(new RaiseFeatureLevel(wanted))
                .thenApply(Call::accepted)
                .thenApply(committed -> response(((SiteAnswer) committed.reply()).site(), wanted, asked)
                        .setHeader(call.header(committed))
                        .build());
    }

    private static UpgradeSiteResponse.Builder response(Site site, FeatureLevel wanted, List<BrokerLevel> asked) {
        return UpgradeSiteResponse.newBuilder()
                .setSite(SiteMapping.toProto(site))
                .addAllBrokers(asked)
                .setFeatureLevel(wanted.value());
    }
}
