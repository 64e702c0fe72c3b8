package io.usher.node.portal;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.CreateSignInResponse;
import io.usher.proto.v1.DeleteSignInResponse;
import io.usher.proto.v1.GetSessionResponse;
import io.usher.proto.v1.GetSignInResponse;
import io.usher.proto.v1.ListSessionsResponse;
import io.usher.proto.v1.ListUserResourcesResponse;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.PrepareLogonResponse;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.UserResource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** A broker with one desktop on one host, where everybody has the same password. */
final class FakeSite implements AutoCloseable {
    static final String PASSWORD = "correct hörse";
    static final String TICKET = "the-ticket";

    final Map<String, SignIn> signIns = new ConcurrentHashMap<>();
    final List<AssignSessionRequest> assignments = new CopyOnWriteArrayList<>();
    final AtomicReference<byte[]> certificate = new AtomicReference<>();
    final AtomicBoolean isDown = new AtomicBoolean();
    /** The session of every user. */
    final AtomicReference<Session> session = new AtomicReference<>(Session.getDefaultInstance());

    private final Map<String, ServerServiceDefinition.Builder> services = new HashMap<>();
    private final Server server;

    FakeSite(String host) throws IOException {
        serveSignIns();
        serveDesktop(host);
        NettyServerBuilder builder =
                NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        services.values().forEach(service -> builder.addService(service.build()));
        server = builder.build().start();
    }

    private void serveSignIns() {
        serve(
                LogonServiceGrpc.getCheckPasswordMethod(),
                request -> CheckPasswordResponse.newBuilder()
                        .setAccepted(request.getPassword().equals(PASSWORD))
                        .setAccount(request.getUser())
                        .addGroups("staff")
                        .build());
        serve(SignInServiceGrpc.getCreateSignInMethod(), request -> {
            signIns.put(request.getToken(), request.getSignIn());
            return CreateSignInResponse.newBuilder()
                    .setSignIn(request.getSignIn())
                    .build();
        });
        serve(
                SignInServiceGrpc.getGetSignInMethod(),
                request -> GetSignInResponse.newBuilder()
                        .setSignIn(Optional.ofNullable(signIns.get(request.getToken()))
                                .orElseThrow(Status.NOT_FOUND::asRuntimeException))
                        .build());
        serve(SignInServiceGrpc.getDeleteSignInMethod(), request -> {
            signIns.remove(request.getToken());
            return DeleteSignInResponse.getDefaultInstance();
        });
    }

    private void serveDesktop(String host) {
        serve(
                SessionServiceGrpc.getListSessionsMethod(),
                request -> ListSessionsResponse.newBuilder()
                        .addSessions(session.get())
                        .build());
        serve(
                SessionServiceGrpc.getGetSessionMethod(),
                request -> GetSessionResponse.newBuilder()
                        .setSession(session.get())
                        .build());
        serve(
                ResourceServiceGrpc.getListUserResourcesMethod(),
                request -> ListUserResourcesResponse.newBuilder()
                        .addResources(UserResource.newBuilder().setResource("resources/office"))
                        .build());
        serve(SessionServiceGrpc.getAssignSessionMethod(), request -> {
            assignments.add(request);
            return AssignSessionResponse.newBuilder()
                    .setAssignment(Assignment.newBuilder()
                            .setSession("sessions/s-1-0")
                            .setFence("7")
                            .setEndpoint(host)
                            .setTicket(TICKET))
                    .build();
        });
        serve(
                LogonServiceGrpc.getPrepareLogonMethod(),
                request -> PrepareLogonResponse.newBuilder()
                        .setAccount("alice")
                        .setCertificateSha256(ByteString.copyFrom(certificate.get()))
                        .build());
    }

    private <Q, R> void serve(MethodDescriptor<Q, R> method, Function<Q, R> answer) {
        services.computeIfAbsent(method.getServiceName(), ServerServiceDefinition::builder)
                .addMethod(method, ServerCalls.asyncUnaryCall((request, observer) -> {
                    try {
                        if (isDown.get()) {
                            throw Status.UNAVAILABLE.asRuntimeException();
                        }
                        observer.onNext(answer.apply(request));
                        observer.onCompleted();
                    } catch (StatusRuntimeException e) {
                        observer.onError(e);
                    }
                }));
    }

    String address() {
        return "127.0.0.1:" + server.getPort();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
