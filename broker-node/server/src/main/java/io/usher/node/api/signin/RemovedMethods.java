package io.usher.node.api.signin;

import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.configstore.ConfiguredMethods;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.CreateSignInRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Portals learn of a removed method seconds late. The removal has ended the sign-ins before it, and this ends the rest.
 */
public final class RemovedMethods {

    private RemovedMethods() {}

    /** Deletes a sign-in that was just created, unless the configuration still has its method. */
    public static CompletionStage<?> endIfRemoved(Call call, CreateSignInRequest request, CreateSignIn created) {
        if (!request.getFollowsSiteConfig()) {
            return CompletableFuture.completedFuture(null);
        }
        return call.read(Freshness.LINEARIZABLE, BrokerView::config).thenCompose(found -> {
            boolean isConfigured = new ConfiguredMethods(found.value())
                    .has(created.claims().method(), request.getProvider(), request.getDirectoryServersList());
            return isConfigured
                    ? CompletableFuture.completedFuture(null)
                    : call.submit(new DeleteSignIn(created.tokenSha256()), "");
        });
    }
}
