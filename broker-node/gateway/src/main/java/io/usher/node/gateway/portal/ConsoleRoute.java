package io.usher.node.gateway.portal;

import com.google.protobuf.Message;
import com.google.rpc.Status;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.StatusProto;
import io.usher.client.ChannelSettings;
import io.usher.client.SiteClient;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.ForwardedStream;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.web.ErrorText;
import io.usher.node.web.MalformedJsonException;
import io.usher.node.web.MessageJson;
import io.usher.node.web.StreamedReply;
import io.usher.proto.v1.ActionServiceGrpc;
import io.usher.proto.v1.ApplicationServiceGrpc;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.BindingServiceGrpc;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.DecisionServiceGrpc;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.FolderServiceGrpc;
import io.usher.proto.v1.GatewayServiceGrpc;
import io.usher.proto.v1.HostHealthServiceGrpc;
import io.usher.proto.v1.HostIdentityServiceGrpc;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.LoadHistoryServiceGrpc;
import io.usher.proto.v1.NotificationServiceGrpc;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.QueueServiceGrpc;
import io.usher.proto.v1.ReportServiceGrpc;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.ScheduleServiceGrpc;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SharedAddressServiceGrpc;
import io.usher.proto.v1.SignInAttemptServiceGrpc;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UserServiceGrpc;
import io.usher.proto.v1.WhatIfServiceGrpc;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Forwards the console's calls to the brokers on behalf of the signed-in user, so that the user's roles apply and the
 * audit log shows the user's name. Thread-safe.
 */
record ConsoleRoute(SiteClient brokers, SignInCookies cookies) implements Handler<RoutingContext> {

    /** A test may take 30 s, and the client divides its timeout among up to five brokers. */
    private static final Duration TEST_TIMEOUT = Duration.ofSeconds(150);

    /** Listed one by one: calls that act on the certificate of the connection would act on the gateway's. */
    private static final Map<String, MethodDescriptor<?, ?>> METHODS = Stream.concat(
                    Stream.of(
                            BackupServiceGrpc.getSaveBackupMethod(),
                            BackupServiceGrpc.getStartBackupsMethod(),
                            EnrollmentServiceGrpc.getCreateJoinTokenMethod(),
                            EnrollmentServiceGrpc.getListJoinTokensMethod(),
                            EnrollmentServiceGrpc.getRevokeJoinTokenMethod(),
                            EnrollmentServiceGrpc.getListCredentialsMethod(),
                            EnrollmentServiceGrpc.getRevokeCredentialMethod(),
                            GatewayServiceGrpc.getListGatewaysMethod(),
                            GatewayServiceGrpc.getRemoveGatewayMethod(),
                            HostHealthServiceGrpc.getGetHostUsageMethod(),
                            HostHealthServiceGrpc.getEndJobsMethod(),
                            HostIdentityServiceGrpc.getTrustHostMethod(),
                            SecondFactorServiceGrpc.getListSecondFactorsMethod(),
                            SecondFactorServiceGrpc.getResetSecondFactorsMethod(),
                            UserServiceGrpc.getListUsersMethod(),
                            UserServiceGrpc.getGetKnownGroupsMethod(),
                            SharedAddressServiceGrpc.getSetSharedAddressMethod(),
                            SharedAddressServiceGrpc.getRemoveSharedAddressMethod(),
                            SignInAttemptServiceGrpc.getUnlockSignInMethod(),
                            SignInServiceGrpc.getListSignInsMethod(),
                            SignInServiceGrpc.getSignOutUserMethod()),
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
                                    LoadHistoryServiceGrpc.getServiceDescriptor(),
                                    NotificationServiceGrpc.getServiceDescriptor(),
                                    PoolServiceGrpc.getServiceDescriptor(),
                                    QueueServiceGrpc.getServiceDescriptor(),
                                    ResourceServiceGrpc.getServiceDescriptor(),
                                    ReportServiceGrpc.getServiceDescriptor(),
                                    RoleServiceGrpc.getServiceDescriptor(),
                                    ScheduleServiceGrpc.getServiceDescriptor(),
                                    SessionServiceGrpc.getServiceDescriptor(),
                                    SiteConfigServiceGrpc.getServiceDescriptor(),
                                    SiteServiceGrpc.getServiceDescriptor(),
                                    WhatIfServiceGrpc.getServiceDescriptor())
                            .flatMap(service -> service.getMethods().stream())
                            .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY))
            .collect(Collectors.toUnmodifiableMap(MethodDescriptor::getFullMethodName, method -> method));

    @Override
    public void handle(RoutingContext context) {
        MethodDescriptor<?, ?> method = METHODS.get(context.pathParam("service") + "/" + context.pathParam("method"));
        if (method == null) {
            throw new PortalException(
                    404, GatewayReason.UNIMPLEMENTED, "the portal serves only the console's calls; use a broker");
        }
        Exchange exchange = new Exchange(context);
        cookies.requireInBackground(exchange)
                .compose(visitor -> call(exchange, visitor, method))
                .onFailure(context::fail);
    }

    @SuppressWarnings("unchecked") // Every method has messages, and the prototype is a request of this very method.
    private <Q extends Message, R extends Message> Future<Void> call(
            Exchange exchange, Visitor visitor, MethodDescriptor<?, ?> listed) {
        MethodDescriptor<Q, R> method = (MethodDescriptor<Q, R>) listed;
        Message kind = (Message)
                ((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
        Q request = (Q) request(exchange, kind);
        ClientInterceptor asVisitor = ChannelSettings.token(visitor::token);
        if (method.getType() == MethodDescriptor.MethodType.SERVER_STREAMING) {
            StreamedReply reply = new StreamedReply(exchange.context(), error -> refuse(exchange, error));
            new ForwardedStream<>(brokers.newCall(method, asVisitor), reply).start(request);
            return Future.succeededFuture();
        }
        boolean isTest = listed.equals(SiteConfigServiceGrpc.getTestSiteConfigMethod())
                || listed.equals(PoolServiceGrpc.getCheckTemplateMethod());
        var call = brokers.callAsync(method, request, isTest ? TEST_TIMEOUT : brokers.timeout(), asVisitor);
        return exchange.after(call).transform(answer -> {
            if (answer.succeeded()) {
                return reply(exchange, 200, MessageJson.print(answer.result()));
            }
            Status error = StatusProto.fromStatusAndTrailers(
                    io.grpc.Status.fromThrowable(answer.cause()), io.grpc.Status.trailersFromThrowable(answer.cause()));
            return refuse(exchange, error);
        });
    }

    private static Future<Void> refuse(Exchange exchange, Status error) {
        return reply(exchange, ErrorText.httpStatus(error), ErrorText.of(error));
    }

    private static Message request(Exchange exchange, Message kind) {
        try {
            byte[] json = exchange.context().body().isEmpty()
                    ? new byte[0]
                    : exchange.context().body().buffer().getBytes();
            return MessageJson.read(json, kind);
        } catch (MalformedJsonException e) {
            throw new PortalException(400, GatewayReason.INVALID_ARGUMENT, "body: " + e.getMessage());
        }
    }

    /** The page computes durations from the Date header, so that a wrong client clock does not matter. */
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
