package io.usher.node.gateway.portal;

import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.grpc.Status;
import io.usher.client.CallFailedException;
import io.usher.node.config.Address;
import io.usher.node.gateway.AssigningRouter;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.portal.rdp.RelayException;
import io.usher.node.gateway.portal.tunnel.TunnelAdmission;
import io.usher.node.gateway.portal.tunnel.TunnelTarget;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.GetSignInResponse;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tokens with which .rdp files open a tunnel. Each tunnel gets an assignment of its own, so the site's rules apply
 * to every connection and the client never sees a ticket. Thread-safe.
 *
 * <p>A token is the hash of a sign-in's token, a dot, and a sealed request. Its key derives from the sign-in's salt,
 * which any portal can read until the sign-in ends. The sign-in's token is only inside the seal: so a file is no
 * sign-in, and whoever reads the site's state cannot make a file.
 */
final class FileTokens implements TunnelAdmission {
    static final Duration LIFETIME = Duration.ofMinutes(5);

    /** At one gateway. A client needs one for each dialog and each wrong password. */
    static final int MAX_TUNNELS = 20;

    private static final int MAX_COUNTED = 100_000;
    private static final Pattern FORM = Pattern.compile("([0-9a-f]{64})\\.([\\w-]{1,446})");

    private final Assigner assigner;
    private final InstantSource clock;
    private final Cache<String, Integer> tunnels = CacheBuilder.newBuilder()
            .expireAfterWrite(LIFETIME)
            .maximumSize(MAX_COUNTED)
            .build();

    FileTokens(Assigner assigner, InstantSource clock) {
        this.assigner = assigner;
        this.clock = clock;
    }

    /** Whether the brokers can find the sign-in of a token, which those below feature level 4 cannot. */
    Future<Boolean> areSupported(Exchange exchange, Visitor visitor) {
        return exchange.after(signIn(SignInToken.sha256(visitor.token())))
                .map(true)
                .recover(cause -> Status.fromThrowable(cause).getCode() == Status.Code.INVALID_ARGUMENT
                        ? Future.succeededFuture(false)
                        : Future.failedFuture(cause));
    }

    /** Returns a token that repeats a request which the brokers have granted; it has fewer than 512 characters. */
    String issue(Visitor visitor, InetAddress client, AssignSessionRequest request) {
        String hash = SignInToken.sha256(visitor.token());
        JsonObject content = new JsonObject()
                .put("token", visitor.token())
                .put("ip", client.getAddress())
                .put("until", clock.instant().plus(LIFETIME).getEpochSecond())
                .put("resource", Catalog.id(request.getResource()))
                .put("session", request.getSession())
                .put("reconnect", request.getReconnect());
        return hash + "." + seal(hash, visitor.signIn()).close(Seal.Purpose.RDP_FILE, content);
    }

    @Override
    public Future<TunnelTarget> admit(String token, InetAddress client) {
        Matcher parts = FORM.matcher(token);
        if (!parts.matches()) {
            return Future.failedFuture(badToken());
        }
        return Future.fromCompletionStage(signIn(parts.group(1))
                        .thenCompose(signIn -> assign(signIn, open(parts.group(1), signIn, parts.group(2)), client)))
                .recover(cause -> Future.failedFuture(refusal(cause)));
    }

    private JsonObject open(String hash, SignIn signIn, String sealed) {
        return seal(hash, signIn)
                .open(Seal.Purpose.RDP_FILE, sealed)
                .filter(content ->
                        SignInToken.sha256(content.getString("token")).equals(hash))
                .orElseThrow(FileTokens::badToken);
    }

    private CompletionStage<TunnelTarget> assign(SignIn signIn, JsonObject content, InetAddress client) {
        if (clock.instant().getEpochSecond() >= content.getLong("until")) {
            throw new RelayException("file_expired", "the .rdp file of user='" + signIn.getUser() + "' has expired");
        }
        if (!Arrays.equals(content.getBinary("ip"), client.getAddress())) {
            throw new RelayException(
                    "other_address", "user='" + signIn.getUser() + "' downloaded the .rdp file from another address");
        }
        // By content, since base64 has several texts for the same bytes.
        if (tunnels.asMap().merge(SignInToken.sha256(content.encode()), 1, Integer::sum) > MAX_TUNNELS) {
            throw new RelayException(
                    "file_used_up", "the .rdp file of user='" + signIn.getUser() + "' was used too often");
        }
        AssignSessionRequest.Builder request = AssignSessionRequest.newBuilder()
                .setResource("resources/" + content.getString("resource"))
                .setSession(content.getString("session"))
                .setReconnect(content.getBoolean("reconnect"));
        return assigner.assign(new Visitor(content.getString("token"), signIn, SignInSecrets.NONE), client, request)
                .thenApply(answer -> target(answer.getAssignment()));
    }

    private static TunnelTarget target(Assignment assignment) {
        return new TunnelTarget(
                assignment.getSession(),
                AssigningRouter.endpoints(assignment).stream()
                        .map(Address::parse)
                        .toList(),
                assignment.getTicket());
    }

    private CompletionStage<SignIn> signIn(String hash) {
        GetSignInRequest request = GetSignInRequest.newBuilder()
                .setTokenSha256(hash)
                .setBackground(true)
                .build();
        return assigner.brokers()
                .callAsync(SignInServiceGrpc.getGetSignInMethod(), request)
                .thenApply(GetSignInResponse::getSignIn);
    }

    private static Seal seal(String hash, SignIn signIn) {
        return new Seal(hash, signIn.getSalt().toByteArray());
    }

    private static Throwable refusal(Throwable failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            if (cause instanceof RelayException) {
                return cause;
            }
            if (cause instanceof CallFailedException) {
                return new RelayException(CallFailures.reason(cause), CallFailures.message(cause));
            }
        }
        return failure;
    }

    private static RelayException badToken() {
        return new RelayException("bad_token", "expected the token of an .rdp file from the portal");
    }
}
