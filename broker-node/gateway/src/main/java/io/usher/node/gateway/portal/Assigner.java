package io.usher.node.gateway.portal;

import io.usher.client.SiteClient;
import io.usher.node.gateway.LogonReports;
import io.usher.node.gateway.SessionReachability;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.GetAccountGroupsRequest;
import io.usher.proto.v1.GetAccountGroupsResponse;
import io.usher.proto.v1.LogonServiceGrpc;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Asks the brokers for the session of a person who is signed in. Thread-safe.
 *
 * @param gateway name of this gateway, for filtering rules
 */
public record Assigner(SiteClient brokers, String gateway, SessionReachability reachability, LogonReports reports) {

    /** Adds to a request who asks, and from where, and sends it. */
    CompletionStage<AssignSessionResponse> assign(
            Visitor visitor, InetAddress client, AssignSessionRequest.Builder request) {
        CompletionStage<Void> reachable = request.getSession().isEmpty()
                ? CompletableFuture.completedFuture(null)
                : reachability.await(request.getSession());
        return reachable
                .thenCompose(ready -> groups(visitor, request.getResource()))
                .thenCompose(groups -> brokers.assign(request.setUser(visitor.user())
                        .setSignInToken(visitor.token())
                        .addAllGroups(groups.getGroupsList())
                        .setGroupsUnknown(groups.getGroupsUnknown())
                        .setClientAddress(client.getHostAddress())
                        .setGateway(gateway)
                        .build()));
    }

    /** The groups that a host has reported may not count in other pools. */
    private CompletionStage<GetAccountGroupsResponse> groups(Visitor visitor, String resource) {
        if (visitor.signIn().getHost().isEmpty()) {
            return CompletableFuture.completedFuture(GetAccountGroupsResponse.newBuilder()
                    .addAllGroups(visitor.signIn().getGroupsList())
                    .setGroupsUnknown(visitor.signIn().getGroupsUnknown())
                    .build());
        }
        GetAccountGroupsRequest request = GetAccountGroupsRequest.newBuilder()
                .setSignInTokenSha256(SignInToken.sha256(visitor.token()))
                .setResource(resource)
                .build();
        return brokers.callAsync(LogonServiceGrpc.getGetAccountGroupsMethod(), request);
    }
}
