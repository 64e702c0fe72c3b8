package io.usher.node.peer;

import io.grpc.stub.StreamObserver;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.Machine;
import io.usher.node.api.application.TemplateCatalogs;
import io.usher.proto.internal.v1.GetTemplateCatalogRequest;
import io.usher.proto.internal.v1.GetTemplateCatalogResponse;
import io.usher.proto.internal.v1.TemplateCatalogServiceGrpc;

/** Gives other brokers the applications of templates. */
public final class TemplateCatalogService extends TemplateCatalogServiceGrpc.TemplateCatalogServiceImplBase {

    private final TemplateCatalogs catalogs;

    public TemplateCatalogService(TemplateCatalogs catalogs) {
        this.catalogs = catalogs;
    }

    @Override
    public void getTemplateCatalog(
            GetTemplateCatalogRequest request, StreamObserver<GetTemplateCatalogResponse> observer) {
        catalogs.whole(new PoolId(request.getPool()), new Machine(request.getTemplate()), request.getKnownRevision())
                .thenApply(found -> {
                    GetTemplateCatalogResponse.Builder response = GetTemplateCatalogResponse.newBuilder();
                    found.ifPresent(response::setCatalog);
                    return response.build();
                })
                .whenComplete((response, failure) -> PeerService.answer(observer, response, failure));
    }
}
