package io.usher.node.peer;

import com.google.protobuf.ByteString;
import io.usher.node.factor.FactorKey;
import io.usher.node.factor.FactorKeys;
import io.usher.node.replication.Peer;
import io.usher.proto.internal.v1.ExchangeFactorKeysRequest;
import io.usher.proto.internal.v1.FactorKeyServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Calls the {@link FactorKeyService} of another broker. */
public record FactorKeyLink(Peer broker, boolean isVoter, PeerChannels channels) implements FactorKeys.OtherBroker {

    /** A user waits this long for a broker that hangs. */
    private static final Duration TIME = Duration.ofSeconds(3);

    @Override
    public CompletionStage<List<FactorKey>> exchange(List<FactorKey> keys) {
        return GrpcPeerLink.stage(FactorKeyServiceGrpc.newFutureStub(channels.channel(broker))
                        .withDeadlineAfter(TIME.toMillis(), TimeUnit.MILLISECONDS)
                        .exchangeFactorKeys(ExchangeFactorKeysRequest.newBuilder()
                                .addAllKeys(bytes(keys))
                                .build()))
                .thenApply(response -> keys(response.getKeysList()));
    }

    static List<ByteString> bytes(List<FactorKey> keys) {
        return keys.stream().map(key -> ByteString.copyFrom(key.bytes())).toList();
    }

    static List<FactorKey> keys(List<ByteString> bytes) {
        return bytes.stream().map(key -> new FactorKey(key.toByteArray())).toList();
    }
}
