package io.usher.node.portal;

import com.google.protobuf.util.Durations;
import io.usher.node.gateway.BrokerCalls;
import io.usher.proto.v1.AnswerFormat;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.CancelQueueEntryRequest;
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

/** From a click on a tile to an assignment, by way of the queue if no seat is free. Thread-safe. */
final class LaunchRoutes {
    private static final com.google.protobuf.Duration LONGEST_WAIT = Durations.fromHours(1);
    /** A request waits so long for a change in the queue, which is less than browsers and proxies wait. */
    private static final Duration POLL = Duration.ofSeconds(15);

    private final BrokerCalls brokers;
    private final SignInCookies cookies;
    private final Catalog catalog;

    LaunchRoutes(BrokerCalls brokers, SignInCookies cookies, Catalog catalog) {
        this.brokers = brokers;
        this.cookies = cookies;
        this.catalog = catalog;
    }

    void addTo(Router router) {
        router.post("/api/tiles").handler(Replies.json(cookies.required(catalog::tiles)));
        router.post("/api/launch").handler(Replies.json(cookies.required(this::launch)));
        router.post("/api/launch-state").handler(Replies.json(cookies.required(this::state)));
        router.post("/api/rdp-file").handler(Replies.json(cookies.required(this::rdpFile)));
        router.post("/api/wait").handler(Replies.json(cookies.required(this::waitForChange)));
        router.post("/api/leave-queue").handler(Replies.json(cookies.required(this::leaveQueue)));
    }

    private Future<JsonObject> launch(Exchange exchange, Visitor visitor) {
        return catalog.resource(exchange, visitor, exchange.text("resource"))
                .compose(resource -> assign(exchange, waitingIfNew(request(exchange, visitor, resource)))
                        .map(answer -> answer.hasAssignment()
                                ? launched(visitor, answer.getAssignment(), resource.getCommandLine())
                                : queued(visitor, answer.getQueueEntry(), resource.getCommandLine()))
                        .map(answer ->
                                answer.put("name", Catalog.name(resource)).put("kind", Catalog.kind(resource))));
    }

    /** A session that exists has its seat, and the brokers refuse a wait for it. */
    private static AssignSessionRequest.Builder waitingIfNew(AssignSessionRequest.Builder request) {
        return request.getSession().isEmpty() ? request.setMaxWait(LONGEST_WAIT) : request;
    }

    private Future<JsonObject> rdpFile(Exchange exchange, Visitor visitor) {
        return catalog.resource(exchange, visitor, exchange.text("resource"))
                .compose(resource -> assign(
                        exchange, request(exchange, visitor, resource).addFormats(AnswerFormat.ANSWER_FORMAT_RDP_FILE)))
                .map(answer -> JsonObject.of("file", answer.getAssignment().getRdpFile()));
    }

    private AssignSessionRequest.Builder request(Exchange exchange, Visitor visitor, UserResource resource) {
        return AssignSessionRequest.newBuilder()
                .setUser(visitor.user())
                .addAllGroups(visitor.signIn().getGroupsList())
                .setResource(resource.getResource())
                .setSession(exchange.optionalText("session").orElse(""))
                .setReconnect(exchange.flag("reconnect"))
                .setClientAddress(exchange.client().getHostAddress())
                .setGateway(catalog.gateway())
                .setRequestId(UUID.randomUUID().toString());
    }

    private Future<AssignSessionResponse> assign(Exchange exchange, AssignSessionRequest.Builder request) {
        return exchange.after(brokers.assign(request.build()));
    }

    private static JsonObject launched(Visitor visitor, Assignment assignment, String commandLine) {
        return JsonObject.of(
                "launch",
                Launch.of(assignment, commandLine).sealedFor(visitor),
                "session",
                assignment.getSession(),
                "fence",
                assignment.getFence());
    }

    /** The place is sealed, since a gateway may watch and give up that of any user. */
    private static JsonObject queued(Visitor visitor, QueueEntry entry, String commandLine) {
        JsonObject place = JsonObject.of("name", entry.getName(), "commandLine", commandLine);
        return JsonObject.of(
                "place", visitor.seal().close(Seal.Purpose.QUEUE_ENTRY, place), "position", entry.getPosition());
    }

    /** Answers when the position is not the one that the page shows, or when it is time to ask again. */
    private Future<JsonObject> waitForChange(Exchange exchange, Visitor visitor) {
        JsonObject place = visitor.open(Seal.Purpose.QUEUE_ENTRY, exchange.text("place"));
        String commandLine = place.getString("commandLine");
        int shown = exchange.number("position");
        WatchAssignmentRequest request = WatchAssignmentRequest.newBuilder()
                .setName(place.getString("name"))
                .build();
        return exchange.after(brokers.within(POLL)
                        .first(
                                QueueServiceGrpc.getWatchAssignmentMethod(),
                                request,
                                news -> news.hasAssignment()
                                        || news.getQueueEntry().getPosition() != shown))
                .map(news -> news.hasAssignment()
                        ? launched(visitor, news.getAssignment(), commandLine)
                        : queued(visitor, news.getQueueEntry(), commandLine))
                .recover(cause -> BrokerCalls.isTransient(cause)
                        ? Future.succeededFuture(JsonObject.of("place", exchange.text("place"), "position", shown))
                        : Future.failedFuture(cause));
    }

    private Future<JsonObject> leaveQueue(Exchange exchange, Visitor visitor) {
        CancelQueueEntryRequest request = CancelQueueEntryRequest.newBuilder()
                .setName(visitor.open(Seal.Purpose.QUEUE_ENTRY, exchange.text("place"))
                        .getString("name"))
                .setRequestId(UUID.randomUUID().toString())
                .build();
        return exchange.after(brokers.call(QueueServiceGrpc.getCancelQueueEntryMethod(), request))
                .map(JsonObject.of());
    }

    private Future<JsonObject> state(Exchange exchange, Visitor visitor) {
        Launch launch = Launch.open(visitor, exchange.text("launch"));
        return LaunchState.session(launch, exchange, brokers).map(session -> report(launch, session));
    }

    /** The exit code and the error line of a failed launch are for the help desk, and stay out of it. */
    private static JsonObject report(Launch launch, Optional<Session> found) {
        Session session = found.orElse(Session.getDefaultInstance());
        List<String> running =
                session.getRunningResourcesList().stream().map(Catalog::id).toList();
        return new JsonObject()
                .put("state", LaunchState.of(launch, found).word())
                .put("started", !session.getHostKey().isEmpty())
                .put("running", new JsonArray(running))
                .put("failedFence", session.getLaunchFailure().getFence());
    }
}
