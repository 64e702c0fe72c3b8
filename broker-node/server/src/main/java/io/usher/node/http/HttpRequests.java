package io.usher.node.http;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.server.UnaryDispatcher;
import io.usher.node.web.MalformedJsonException;
import io.usher.node.web.MessageJson;
import io.usher.node.web.OriginCheck;
import io.usher.node.web.StaticFiles;
import io.usher.node.web.StreamedReply;
import io.usher.node.web.WebServer;
import io.usher.proto.v1.BackupServiceGrpc;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers requests: POST for calls, GET for pages. Thread-safe. */
final class HttpRequests implements Handler<HttpServerRequest> {

    /** Twice the size of the longest message of a client in the binary format. */
    private static final int MAX_BODY_BYTES = 128 << 10;

    /** The console downloads it. Other streams need gRPC. */
    private static final String BACKUP = BackupServiceGrpc.SERVICE_NAME + "/SaveBackup";

    private static final Pattern FORM =
            Pattern.compile("multipart/|application/x-www-form-urlencoded", Pattern.CASE_INSENSITIVE);

    private static final Logger LOG = LoggerFactory.getLogger(HttpRequests.class);

    private final UnaryDispatcher calls;
    private final StaticFiles pages;
    private final Router router;
    private final BodyHandler bodies = BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES);

    HttpRequests(Vertx vertx, UnaryDispatcher calls, StaticFiles pages) {
        this.calls = calls;
        this.pages = pages;
        this.router = Router.router(vertx);
        router.route().handler(this::readBody).handler(this::answer).failureHandler(HttpRequests::failed);
    }

    /** The origin check comes before the router, which has its own answer to a bad Host header. */
    @Override
    public void handle(HttpServerRequest request) {
        if (request.decoderResult().isFailure()) {
            malformed().send(request);
            return;
        }
        OriginCheck.refusal(request)
                .ifPresentOrElse(
                        why -> HttpReply.error(403, Code.PERMISSION_DENIED, why).send(request),
                        () -> router.handle(request));
    }

    /** No call accepts a form. Vert.x would parse it, and its complaints would hide that the content type is wrong. */
    private void readBody(RoutingContext context) {
        String type = context.request().getHeader("content-type");
        if (type != null && FORM.matcher(type).lookingAt()) {
            context.next();
        } else {
            bodies.handle(context);
        }
    }

    private void answer(RoutingContext context) {
        HttpServerRequest request = context.request();
        String method = request.path().substring(1);
        try {
            if (method.equals(BACKUP) && calls.knows(method)) {
                stream(context, method);
                return;
            }
            Future<HttpReply> reply = calls.knows(method)
                    ? call(context, method)
                    : pages.find(context.vertx(), request.path()).map(file -> page(request, file));
            reply.onSuccess(ready -> ready.send(request)).onFailure(context::fail);
        } catch (RefusedException e) {
            e.reply().send(request);
        }
    }

    private Future<HttpReply> call(RoutingContext context, String method) throws RefusedException {
        return Future.fromCompletionStage(
                        calls.call(callOf(context.request(), method), kind -> read(context, kind)),
                        // Not on the thread that applies the log, which may have completed the call.
                        context.vertx().getOrCreateContext())
                .map(HttpRequests::reply);
    }

    private void stream(RoutingContext context, String method) throws RefusedException {
        HttpServerRequest request = context.request();
        HttpReply.addSecurityHeaders(context.response());
        calls.stream(
                callOf(request, method),
                kind -> read(context, kind),
                new StreamedReply(context, error -> HttpReply.error(error).send(request)));
    }

    private static UnaryDispatcher.Request callOf(HttpServerRequest request, String method) throws RefusedException {
        if (!request.method().equals(HttpMethod.POST)) {
            throw new RefusedException(wrongMethod(HttpMethod.POST, request));
        }
        SocketAddress client = request.connection().remoteAddress();
        UnaryDispatcher.Connection connection = new UnaryDispatcher.Connection(
                new InetSocketAddress(client.hostAddress(), client.port()),
                Optional.ofNullable(request.sslSession()),
                WebServer.eventLoop(request));
        return new CallHeaders(request.headers()).call(method, connection);
    }

    private static Message read(RoutingContext context, Message kind) {
        byte[] body =
                context.body().isEmpty() ? new byte[0] : context.body().buffer().getBytes();
        try {
            return MessageJson.read(body, kind);
        } catch (MalformedJsonException e) {
            throw InvalidFieldsException.of("body", String.valueOf(e.getMessage()));
        }
    }

    private static HttpReply page(HttpServerRequest request, Optional<StaticFiles.Content> file) {
        if (file.isEmpty()) {
            return notFound(request);
        }
        return request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD)
                ? new HttpReply(200, file.get().type(), file.get().plain(), Map.of())
                : wrongMethod(HttpMethod.GET, request);
    }

    private static void failed(RoutingContext context) {
        HttpServerRequest request = context.request();
        int status = context.statusCode();
        if (status >= 500) {
            LOG.error("closing an HTTP connection because of a bug in the broker", context.failure());
            request.connection().close();
        } else if (!context.response().headWritten() && !context.response().closed()) {
            HttpReply refusal = switch (status) {
                case 404 -> notFound(request);
                case 413 -> invalid(413, "expected a request of at most " + MAX_BODY_BYTES + " bytes");
                case 417 -> invalid(417, "expected 100-continue in the header Expect");
                default -> malformed();
            };
            refusal.send(request);
        }
    }

    /** The beginning of the next request is unknown, so the connection is closed. */
    private static HttpReply malformed() {
        return invalid(400, "expected a request of HTTP/1.1 with headers up to 32 KiB")
                .with("connection", "close");
    }

    private static HttpReply invalid(int status, String message) {
        return HttpReply.error(status, Code.INVALID_ARGUMENT, message);
    }

    private static HttpReply notFound(HttpServerRequest request) {
        return HttpReply.error(
                404,
                Code.UNIMPLEMENTED,
                "there is nothing at " + request.path()
                        + "; calls are made as in POST /usher.v1.PoolService/ListPools");
    }

    private static HttpReply wrongMethod(HttpMethod expected, HttpServerRequest request) {
        return HttpReply.error(405, Code.UNIMPLEMENTED, "expected " + expected + " here, found " + request.method())
                .with("allow", expected.name());
    }

    private static HttpReply reply(UnaryDispatcher.Answer answer) {
        if (answer instanceof UnaryDispatcher.Answer.Done done) {
            return HttpReply.json(200, MessageJson.print(done.message()));
        }
        return HttpReply.error(((UnaryDispatcher.Answer.Failed) answer).status());
    }
}
