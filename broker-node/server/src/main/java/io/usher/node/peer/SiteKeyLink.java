package io.usher.node.peer;

import com.google.protobuf.ByteString;
import io.usher.node.factor.SiteKey;
import io.usher.node.factor.SiteKeys;
import io.usher.node.replication.Peer;
import io.usher.proto.internal.v1.ExchangeFactorKeysRequest;
import io.usher.proto.internal.v1.FactorKeyServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Calls the {@link SiteKeyService} of another broker. */
public record SiteKeyLink(Peer broker, boolean isVoter, PeerChannels channels) implements SiteKeys.OtherBroker {

    /** A user waits this long for a broker that hangs. */
    private static final Duration TIME = Duration.ofSeconds(3);

    @Override
    public CompletionStage<List<SiteKey>> exchange(List<SiteKey> keys) {
        return GrpcPeerLink.stage(FactorKeyServiceGrpc.newFutureStub(channels.channel(broker))
                        .withDeadlineAfter(TIME.toMillis(), TimeUnit.MILLISECONDS)
                        .exchangeFactorKeys(ExchangeFactorKeysRequest.newBuilder()
                                .addAllKeys(bytes(keys))
                                .build()))
                .thenApply(response -> keys(response.getKeysList()));
    }

    static List<ByteString> bytes(List<SiteKey> keys) {
        return keys.stream().map(key -> ByteString.copyFrom(key.bytes())).toList();
    }

    static List<SiteKey> keys(List<ByteString> bytes) {
        return bytes.stream().map(key -> new SiteKey(key.toByteArray())).toList();
    }
}
