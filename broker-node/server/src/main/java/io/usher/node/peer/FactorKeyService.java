package io.usher.node.peer;

import io.grpc.stub.StreamObserver;
import io.usher.node.factor.FactorKeyFiles;
import io.usher.proto.internal.v1.ExchangeFactorKeysRequest;
import io.usher.proto.internal.v1.ExchangeFactorKeysResponse;
import io.usher.proto.internal.v1.FactorKeyServiceGrpc;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Exchanges the keys of second factors with other brokers of the site. */
public final class FactorKeyService extends FactorKeyServiceGrpc.FactorKeyServiceImplBase {

    private final FactorKeyFiles files;
    private final Executor disk;

    public FactorKeyService(FactorKeyFiles files, Executor disk) {
        this.files = files;
        this.disk = disk;
    }

    @Override
    public void exchangeFactorKeys(
            ExchangeFactorKeysRequest request, StreamObserver<ExchangeFactorKeysResponse> observer) {
        CompletionStage<ExchangeFactorKeysResponse> stored = CompletableFuture.supplyAsync(
                () -> {
                    files.add(FactorKeyLink.keys(request.getKeysList()));
                    return ExchangeFactorKeysResponse.newBuilder()
                            .addAllKeys(FactorKeyLink.bytes(files.all()))
                            .build();
                },
                disk);
        stored.whenComplete((response, failure) -> PeerService.answer(observer, response, failure));
    }
}
