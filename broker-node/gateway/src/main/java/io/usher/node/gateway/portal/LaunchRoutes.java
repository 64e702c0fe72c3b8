package io.usher.node.gateway.portal;

import com.google.protobuf.util.Durations;
import io.usher.client.SiteClient;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.gateway.portal.http.Replies;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AnswerFormat;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.EndOwnSessionRequest;
import io.usher.proto.v1.LaunchFailureCause;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.QueueEntry;
import io.usher.proto.v1.QueueServiceGrpc;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.UserResource;
import io.usher.proto.v1.WatchAssignmentRequest;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Turns a click on a tile into an assignment, waiting in the queue if no seat is free. Thread-safe. */
final class LaunchRoutes {
    private static final com.google.protobuf.Duration LONGEST_WAIT = Durations.fromHours(1);
    /** How long a request waits for a change in the queue; shorter than browser and proxy timeouts. */
    private static final Duration POLL = Duration.ofSeconds(15);

    private final Assigner assigner;
    private final SiteClient brokers;
    private final SignInCookies cookies;
    private final Catalog catalog;
    private final RdpDownloads downloads;
    private final ScreenLocks locks;

    LaunchRoutes(Assigner assigner, SignInCookies cookies, Catalog catalog, RdpDownloads downloads, ScreenLocks locks) {
        this.locks = locks;
        this.assigner = assigner;
        this.brokers = assigner.brokers();
        this.cookies = cookies;
        this.catalog = catalog;
        this.downloads = downloads;
    }

    void addTo(Router router) {
        IconRoute icons = new IconRoute(cookies, catalog);
        router.get(IconRoute.PATH).handler(icons);
        router.post("/api/tiles")
                .handler(Replies.jsonUnlessKnown(exchange -> cookies.requireInBackground(exchange)
                        .onSuccess(icons::expect)
                        .compose(visitor -> catalog.tiles(exchange, visitor))));
        router.post("/api/launch").handler(Replies.json(cookies.required(this::launch)));
        router.post("/api/launch-state").handler(Replies.json(this::state));
        router.post("/api/rdp-file").handler(Replies.json(cookies.required(this::rdpFile)));
        router.post("/api/end-session").handler(Replies.json(cookies.required(this::endSession)));
        router.post("/api/wait").handler(Replies.json(cookies.required(this::waitForChange)));
        new ShadowRoutes(brokers, cookies).addTo(router);
    }

    private Future<JsonObject> launch(Exchange exchange, Visitor visitor) {
        return catalog.resource(exchange, visitor, exchange.text("resource"))
                .map(LaunchRoutes::requireForTab)
                .compose(resource -> assign(
                                exchange,
                                visitor,
                                waitingIfNew(request(exchange, resource))
                                        .addAllBlockedTransfers(resource.getBlockedTransfersList()))
                        .map(answer -> answer.hasAssignment()
                                ? noted(launched(visitor, answer.getAssignment(), LaunchTerms.of(resource)), resource)
                                : queued(visitor, answer.getQueueEntry(), LaunchTerms.of(resource)))
                        .map(answer ->
                                answer.put("name", Catalog.name(resource)).put("kind", Catalog.kind(resource))));
    }

    /** A bookmark leads here even for a RemoteApp. The page then offers the file. */
    private static UserResource requireForTab(UserResource resource) {
        if (Catalog.isRemoteApp(resource)) {
            throw new PortalException(
                    409, GatewayReason.HOST_NEEDS_CLIENT, "a tab cannot show a RemoteApp; use its .rdp file");
        }
        return resource;
    }

    /** A session that exists has its seat, and the brokers refuse a wait for it. */
    private static AssignSessionRequest.Builder waitingIfNew(AssignSessionRequest.Builder request) {
        return request.getSession().isEmpty() ? request.setMaxWait(LONGEST_WAIT) : request;
    }

    /** A file that leads through the gateway needs no ticket, but this way the page can show a refusal. */
    private Future<JsonObject> rdpFile(Exchange exchange, Visitor visitor) {
        return catalog.resource(exchange, visitor, exchange.text("resource")).compose(resource -> {
            AssignSessionRequest request = request(exchange, resource)
                    .addFormats(AnswerFormat.ANSWER_FORMAT_RDP_FILE)
                    .build();
            return assign(exchange, visitor, request.toBuilder())
                    .compose(answer -> downloads.of(exchange, visitor, request, answer.getAssignment()));
        });
    }

    private static AssignSessionRequest.Builder request(Exchange exchange, UserResource resource) {
        return AssignSessionRequest.newBuilder()
                .setResource(resource.getResource())
                .setClientOs(UserAgent.operatingSystem(exchange))
                .setSession(exchange.optionalText("session").orElse(""))
                .setReconnect(exchange.flag("reconnect"));
    }

    private Future<AssignSessionResponse> assign(
            Exchange exchange, Visitor visitor, AssignSessionRequest.Builder request) {
        return exchange.after(assigner.assign(visitor, exchange.client(), request));
    }

    private static JsonObject launched(Visitor visitor, Assignment assignment, LaunchTerms terms) {
        Launch launch = Launch.of(assignment, terms);
        return JsonObject.of(
                "launch",
                launch.sealedFor(visitor),
                "isNew",
                launch.isNew(),
                "session",
                assignment.getSession(),
                "fence",
                assignment.getFence(),
                "blocked",
                terms.blockedWords());
    }

    private static JsonObject noted(JsonObject seat, UserResource resource) {
        return resource.getDeletesFiles() ? seat.put("deletesFiles", true) : seat;
    }

    /** The wait may have ended just because the pool was declared disposable, so the resource is read again. */
    private Future<JsonObject> noted(JsonObject seat, Exchange exchange, Visitor visitor, JsonObject place) {
        return place.containsKey("resource")
                ? catalog.resource(exchange, visitor, Catalog.id(place.getString("resource")))
                        .map(resource -> noted(seat, resource))
                : Future.succeededFuture(seat);
    }

    /** The queue entry is sealed, because a gateway may watch any user's entry. */
    private static JsonObject queued(Visitor visitor, QueueEntry entry, LaunchTerms terms) {
        JsonObject place = terms.addTo(JsonObject.of("name", entry.getName(), "resource", entry.getResource()));
        return JsonObject.of(
                "place",
                visitor.seal().close(Seal.Purpose.QUEUE_ENTRY, place),
                "position",
                entry.getPosition(),
                "machine",
                machine(entry));
    }

    /** What the user waits for, without the name of a host; empty for a seat. */
    private static String machine(QueueEntry entry) {
        if (!entry.getStartingHost().isEmpty()) {
            return entry.getCreating() ? "creating" : "starting";
        }
        if (entry.getHostsUnhealthy()) {
            return "unhealthy";
        }
        return entry.getFailedHost().isEmpty() ? "" : "failed";
    }

    /** Answers when the position or the machine is not as the page shows it, or when it is time to ask again. */
    private Future<JsonObject> waitForChange(Exchange exchange, Visitor visitor) {
        JsonObject place = visitor.open(Seal.Purpose.QUEUE_ENTRY, exchange.text("place"));
        LaunchTerms terms = LaunchTerms.read(place);
        int shown = exchange.number("position");
        String machine = exchange.optionalText("machine").orElse("");
        WatchAssignmentRequest request = WatchAssignmentRequest.newBuilder()
                .setName(place.getString("name"))
                .build();
        return exchange.after(brokers.firstMessage(
                        QueueServiceGrpc.getWatchAssignmentMethod(),
                        request,
                        POLL,
                        news -> news.hasAssignment()
                                || news.getQueueEntry().getPosition() != shown
                                || !machine(news.getQueueEntry()).equals(machine)))
                .compose(news -> news.hasAssignment()
                        ? noted(launched(visitor, news.getAssignment(), terms), exchange, visitor, place)
                        : Future.succeededFuture(queued(visitor, news.getQueueEntry(), terms)))
                .recover(cause -> CallFailures.isTransient(cause)
                        ? Future.succeededFuture(
                                JsonObject.of("place", exchange.text("place"), "position", shown, "machine", machine))
                        : Future.failedFuture(cause));
    }

    private Future<JsonObject> endSession(Exchange exchange, Visitor visitor) {
        EndOwnSessionRequest request = EndOwnSessionRequest.newBuilder()
                .setSignInTokenSha256(SignInToken.sha256(visitor.token()))
                .setSession(exchange.text("session"))
                .setForce(exchange.flag("force"))
                .setRequestId(UUID.randomUUID().toString())
                .build();
        return exchange.after(brokers.callAsync(LogonServiceGrpc.getEndOwnSessionMethod(), request))
                .map(JsonObject.of());
    }

    /** A tab asks this when its connection has ended, and so learns of a lock. */
    private Future<JsonObject> state(Exchange exchange) {
        return cookies.find(exchange)
                .map(found -> found.orElseThrow(() ->
                        locks.hasEnded(cookies.token(exchange)) ? ScreenLocks.refusal() : PortalException.signedOut()))
                .compose(visitor -> state(exchange, visitor));
    }

    private Future<JsonObject> state(Exchange exchange, Visitor visitor) {
        Launch launch = Launch.open(visitor, exchange.text("launch"));
        return LaunchState.session(launch, exchange, brokers).map(session -> report(launch, session));
    }

    /** The exit code and the error line of a failed launch are for the help desk, and are omitted here. */
    private static JsonObject report(Launch launch, Optional<Session> found) {
        Session session = found.orElse(Session.getDefaultInstance());
        List<String> running =
                session.getRunningResourcesList().stream().map(Catalog::id).toList();
        return new JsonObject()
                .put("state", LaunchState.of(launch, found).word())
                .put("started", LaunchState.hasStarted(session))
                .put("crashed", session.getEndReason() == Session.EndReason.END_REASON_CRASHED)
                .put("running", new JsonArray(running))
                .put("failedFence", session.getLaunchFailure().getFence())
                .put("failureCause", word(session.getLaunchFailure().getCause()));
    }

    private static String word(LaunchFailureCause cause) {
        return switch (cause) {
            case LAUNCH_FAILURE_CAUSE_NOT_INSTALLED -> "not_installed";
            case LAUNCH_FAILURE_CAUSE_OUTDATED_HOST -> "outdated_host";
            case LAUNCH_FAILURE_CAUSE_UNSPECIFIED, UNRECOGNIZED -> "";
        };
    }
}
