package io.usher.node.portal;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.rpc.Status;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.StatusProto;
import io.usher.node.api.call.InvalidFieldsException;
import io.usher.node.gateway.BrokerCalls;
import io.usher.node.http.ErrorText;
import io.usher.node.http.MessageJson;
import io.usher.proto.v1.ActionServiceGrpc;
import io.usher.proto.v1.ApplicationServiceGrpc;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.BindingServiceGrpc;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.DecisionServiceGrpc;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.FolderServiceGrpc;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.NotificationServiceGrpc;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.QueueServiceGrpc;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.ScheduleServiceGrpc;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.WhatIfServiceGrpc;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Passes the console's calls on to the brokers, which take them for calls of the person who is signed in: with that
 * person's roles, and on record under that name. Thread-safe.
 */
record ConsoleRoute(BrokerCalls brokers, SignInCookies cookies) implements Handler<RoutingContext> {

    /** Listed one by one: calls that act on the certificate of the connection would act on the gateway's. */
    private static final Map<String, MethodDescriptor<?, ?>> METHODS = Stream.concat(
                    Stream.of(
                            EnrollmentServiceGrpc.getCreateJoinTokenMethod(),
                            EnrollmentServiceGrpc.getListJoinTokensMethod(),
                            EnrollmentServiceGrpc.getRevokeJoinTokenMethod()),
                    Stream.of(
                                    ActionServiceGrpc.getServiceDescriptor(),
                                    ApplicationServiceGrpc.getServiceDescriptor(),
                                    AuditServiceGrpc.getServiceDescriptor(),
                                    BindingServiceGrpc.getServiceDescriptor(),
                                    BrokerServiceGrpc.getServiceDescriptor(),
                                    ClusterServiceGrpc.getServiceDescriptor(),
                                    DecisionServiceGrpc.getServiceDescriptor(),
                                    FolderServiceGrpc.getServiceDescriptor(),
                                    HostServiceGrpc.getServiceDescriptor(),
                                    NotificationServiceGrpc.getServiceDescriptor(),
                                    PoolServiceGrpc.getServiceDescriptor(),
                                    QueueServiceGrpc.getServiceDescriptor(),
                                    ResourceServiceGrpc.getServiceDescriptor(),
                                    RoleServiceGrpc.getServiceDescriptor(),
                                    ScheduleServiceGrpc.getServiceDescriptor(),
                                    SessionServiceGrpc.getServiceDescriptor(),
                                    SiteServiceGrpc.getServiceDescriptor(),
                                    WhatIfServiceGrpc.getServiceDescriptor())
                            .flatMap(service -> service.getMethods().stream()))
            .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY)
            .collect(Collectors.toUnmodifiableMap(MethodDescriptor::getFullMethodName, method -> method));

    @Override
    public void handle(RoutingContext context) {
        MethodDescriptor<?, ?> method = METHODS.get(context.pathParam("service") + "/" + context.pathParam("method"));
        if (method == null) {
            throw new PortalException(404, "unimplemented", "expected a call of the console; others go to a broker");
        }
        Exchange exchange = new Exchange(context);
        cookies.require(exchange)
                .compose(visitor -> call(exchange, brokers.as(visitor.token()), method))
                .onFailure(context::fail);
    }

    @SuppressWarnings("unchecked") // The prototype is a request of this very method.
    private static <Q, R> Future<Void> call(Exchange exchange, BrokerCalls brokers, MethodDescriptor<Q, R> method) {
        Message kind = (Message)
                ((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
        return exchange.after(brokers.call(method, (Q) request(exchange, kind))).transform(answer -> {
            if (answer.succeeded()) {
                return reply(exchange, 200, MessageJson.print((Message) answer.result()));
            }
            Status error = StatusProto.fromStatusAndTrailers(
                    io.grpc.Status.fromThrowable(answer.cause()), io.grpc.Status.trailersFromThrowable(answer.cause()));
            return reply(exchange, ErrorText.httpStatus(error), ErrorText.of(error));
        });
    }

    /** A change gets a request id if it has none, since the gateway may ask several brokers. */
    private static Message request(Exchange exchange, Message kind) {
        try {
            byte[] json = exchange.context().body().isEmpty()
                    ? new byte[0]
                    : exchange.context().body().buffer().getBytes();
            Message request = MessageJson.read(json, kind);
            FieldDescriptor id = kind.getDescriptorForType().findFieldByName("request_id");
            boolean isChange = kind.getDescriptorForType().findFieldByName("validate_only") != null;
            return id != null && isChange && !request.hasField(id)
                    ? request.toBuilder()
                            .setField(id, UUID.randomUUID().toString())
                            .build()
                    : request;
        } catch (InvalidFieldsException e) {
            throw new PortalException(400, "invalid_argument", String.valueOf(e.getMessage()));
        }
    }

    /** By the date the page computes how long something has lasted, even if the clock of its machine is wrong. */
    private static Future<Void> reply(Exchange exchange, int status, String json) {
        return exchange.context()
                .response()
                .setStatusCode(status)
                .putHeader("content-type", "application/json")
                .putHeader(
                        "date",
                        DateTimeFormatter.RFC_1123_DATE_TIME.format(
                                Instant.now().atOffset(ZoneOffset.UTC)))
                .end(json);
    }
}
