package io.usher.node.peer;

import io.grpc.stub.StreamObserver;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.proto.internal.v1.ExchangeFactorKeysRequest;
import io.usher.proto.internal.v1.ExchangeFactorKeysResponse;
import io.usher.proto.internal.v1.FactorKeyServiceGrpc;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Exchanges the site keys with other brokers of the site. */
public final class SiteKeyService extends FactorKeyServiceGrpc.FactorKeyServiceImplBase {

    private final SiteKeyFiles files;
    private final Executor disk;

    public SiteKeyService(SiteKeyFiles files, Executor disk) {
        this.files = files;
        this.disk = disk;
    }

    @Override
    public void exchangeFactorKeys(
            ExchangeFactorKeysRequest request, StreamObserver<ExchangeFactorKeysResponse> observer) {
        CompletionStage<ExchangeFactorKeysResponse> stored = CompletableFuture.supplyAsync(
                () -> {
                    files.add(SiteKeyLink.keys(request.getKeysList()));
                    return ExchangeFactorKeysResponse.newBuilder()
                            .addAllKeys(SiteKeyLink.bytes(files.all()))
                            .build();
                },
                disk);
        stored.whenComplete((response, failure) -> PeerService.answer(observer, response, failure));
    }
}
