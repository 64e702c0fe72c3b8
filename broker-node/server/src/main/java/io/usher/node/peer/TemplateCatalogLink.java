package io.usher.node.peer;

import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.Machine;
import io.usher.node.api.application.CatalogKeeper;
import io.usher.node.replication.Peer;
import io.usher.node.wire.CallFailures;
import io.usher.proto.internal.v1.GetTemplateCatalogRequest;
import io.usher.proto.internal.v1.GetTemplateCatalogResponse;
import io.usher.proto.internal.v1.TemplateCatalogServiceGrpc;
import io.usher.proto.v1.StoredCatalog;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The applications of templates at another broker. One that is down or too old has none. Thread-safe. */
public record TemplateCatalogLink(Peer broker, PeerChannels channels) implements CatalogKeeper.OtherBroker {

    private static final Logger LOG = LoggerFactory.getLogger(TemplateCatalogLink.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public CompletionStage<Optional<StoredCatalog>> catalog(PoolId pool, Machine template, long knownRevision) {
        GetTemplateCatalogRequest request = GetTemplateCatalogRequest.newBuilder()
                .setPool(pool.value())
                .setTemplate(template.value())
                .setKnownRevision(knownRevision)
                .build();
        return GrpcPeerLink.shared(() -> TemplateCatalogServiceGrpc.newFutureStub(channels.channel(broker))
                        .withDeadlineAfter(TIMEOUT)
                        .getTemplateCatalog(request))
                .exceptionally(failure -> {
                    LOG.debug("broker {} sent no applications: {}", broker.id(), CallFailures.plainText(failure));
                    return GetTemplateCatalogResponse.getDefaultInstance();
                })
                .thenApply(response -> response.hasCatalog() ? Optional.of(response.getCatalog()) : Optional.empty());
    }
}
