package io.usher.node.gateway.portal;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.usher.node.files.RdpFile;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.BeginSignInAttemptRequest;
import io.usher.proto.v1.BeginSignInAttemptResponse;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ConfirmSignInResponse;
import io.usher.proto.v1.CreateSignInResponse;
import io.usher.proto.v1.DeleteSignInResponse;
import io.usher.proto.v1.FinishSignInAttemptRequest;
import io.usher.proto.v1.FinishSignInAttemptResponse;
import io.usher.proto.v1.GatewayConfigServiceGrpc;
import io.usher.proto.v1.GetBrandingResponse;
import io.usher.proto.v1.GetScreenLockResponse;
import io.usher.proto.v1.GetSessionResponse;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.GetSignInResponse;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostHealthServiceGrpc;
import io.usher.proto.v1.HostIdentityServiceGrpc;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListAgentlessHostsResponse;
import io.usher.proto.v1.ListSessionsResponse;
import io.usher.proto.v1.ListUserResourcesResponse;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.PrepareLogonResponse;
import io.usher.proto.v1.QueueEntry;
import io.usher.proto.v1.ReportHostIdentityResponse;
import io.usher.proto.v1.ReportHostIdentityResponse.Verdict;
import io.usher.proto.v1.ReportLogonRequest;
import io.usher.proto.v1.ReportLogonResponse;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.SaveBackupResponse;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInAttemptServiceGrpc;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.SyncGatewayConfigResponse;
import io.usher.proto.v1.UserResource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A broker with one desktop on one host, where everybody has the same password. */
final class FakeSite implements AutoCloseable {
    static final String PASSWORD = "correct hörse";
    static final String TICKET = "the-ticket";
    static final String LOCKED = "locked";
    /** The user whose password has expired. */
    static final String EXPIRED = "expired";

    final Map<String, SignIn> signIns = new ConcurrentHashMap<>();
    final List<AssignSessionRequest> assignments = new CopyOnWriteArrayList<>();
    final AtomicReference<byte[]> certificate = new AtomicReference<>();
    final AtomicReference<String> oneTimePassword = new AtomicReference<>("");
    /** Not empty for an agentless host. */
    final AtomicReference<String> hostName = new AtomicReference<>("");

    final List<PrepareLogonRequest> logons = new CopyOnWriteArrayList<>();
    /** Of every session. */
    final AtomicReference<GetScreenLockResponse> lock =
            new AtomicReference<>(GetScreenLockResponse.getDefaultInstance());

    final AtomicBoolean isDown = new AtomicBoolean();
    /** The resource to which the latest listing was limited. */
    final AtomicReference<String> listedResource = new AtomicReference<>("");
    /** The session of every user. */
    final AtomicReference<Session> session = new AtomicReference<>(Session.getDefaultInstance());

    /** Answers each request for a session in place of the assignment. */
    final AtomicReference<Optional<Supplier<QueueEntry>>> queue = new AtomicReference<>(Optional.empty());

    /** Of each token. It is handed out with every read while checks are due. */
    final Map<String, String> credentials = new ConcurrentHashMap<>();

    final AtomicBoolean areChecksDue = new AtomicBoolean();
    final AtomicBoolean areAgentsAway = new AtomicBoolean();
    final List<String> newPasswords = new CopyOnWriteArrayList<>();
    final List<BeginSignInAttemptRequest> begun = new CopyOnWriteArrayList<>();
    final List<FinishSignInAttemptRequest> finished = new CopyOnWriteArrayList<>();
    final List<GetSignInRequest> reads = new CopyOnWriteArrayList<>();

    /** Answers each call for the branding. */
    final AtomicReference<Supplier<Branding>> branding = new AtomicReference<>(Branding::getDefaultInstance);

    /** Answers a request for a backup. */
    final AtomicReference<Consumer<ServerCallStreamObserver<SaveBackupResponse>>> backups =
            new AtomicReference<>(ServerCallStreamObserver::onCompleted);

    final List<ReportLogonRequest> reports = new CopyOnWriteArrayList<>();
    /** Answers each report of a logon; empty for a failure. */
    final AtomicReference<Optional<ReportLogonResponse>> verdict = new AtomicReference<>(Optional.empty());

    volatile String icon = "";
    final AtomicReference<Resource.Kind> kind = new AtomicReference<>(Resource.Kind.KIND_DESKTOP);
    final AtomicBoolean allowsSeveralSessions = new AtomicBoolean();
    final AtomicReference<UnaryOperator<Assignment.Builder>> assigned = new AtomicReference<>(same -> same);
    final AtomicReference<UnaryOperator<PrepareLogonResponse.Builder>> prepared = new AtomicReference<>(same -> same);

    /** Each has a page of its own. */
    final List<Host> agentlessHosts = new CopyOnWriteArrayList<>();

    private final Map<String, ServerServiceDefinition.Builder> services = new HashMap<>();
    private final AtomicReference<Verdict> identity = new AtomicReference<>(Verdict.VERDICT_TRUSTED);
    private final Server server;

    FakeSite(String host) throws IOException {
        serveSignIns();
        servePasswords();
        serveDesktop();
        serveAssignments(host);
        serve(LogonServiceGrpc.getGetScreenLockMethod(), request -> Objects.requireNonNull(lock.get()));
        serve(
                SiteServiceGrpc.getGetBrandingMethod(),
                request -> GetBrandingResponse.newBuilder()
                        .setBranding(Objects.requireNonNull(branding.get()).get())
                        .build());
        serve(
                GatewayConfigServiceGrpc.getSyncGatewayConfigMethod(),
                request -> SyncGatewayConfigResponse.newBuilder().setEtag("0-0").build());
        serveBackups();
        serveAgentlessHosts();
        serve(HostHealthServiceGrpc.getReportLogonMethod(), request -> {
            reports.add(request);
            return Objects.requireNonNull(verdict.get()).orElseThrow(Status.INTERNAL::asRuntimeException);
        });
        NettyServerBuilder builder =
                NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        services.values().forEach(service -> builder.addService(service.build()));
        server = builder.build().start();
    }

    /** Makes the host an agentless one with this verdict; without a verdict, its agent reports another certificate. */
    void distrust(Verdict answer) {
        identity.set(answer);
        if (answer == Verdict.VERDICT_UNSPECIFIED) {
            certificate.set(new byte[32]);
        } else {
            prepared.set(logon -> logon.setHostToVerify("hosts/win1"));
        }
    }

    /** Locks the screen at a second of log time. Sign-ins begin at 0. */
    void lockScreenAt(long second) {
        lock.set(GetScreenLockResponse.newBuilder()
                .setLockTime(Timestamps.fromSeconds(second))
                .build());
    }

    private void servePasswords() {
        serve(
                HostIdentityServiceGrpc.getReportHostIdentityMethod(),
                request -> ReportHostIdentityResponse.newBuilder()
                        .setVerdict(identity.get())
                        .build());
        serve(LogonServiceGrpc.getCheckPasswordMethod(), request -> {
            if (areAgentsAway.get()) {
                throw Status.FAILED_PRECONDITION.asRuntimeException();
            }
            newPasswords.add(request.getNewPassword());
            boolean isExpired = request.getUser().equals(EXPIRED)
                    && request.getNewPassword().isEmpty();
            return CheckPasswordResponse.newBuilder()
                    .setPasswordExpired(isExpired)
                    .setAccepted(!isExpired && request.getPassword().equals(PASSWORD))
                    .setAccount(request.getUser())
                    .addGroups("staff")
                    .build();
        });
        serve(SignInAttemptServiceGrpc.getBeginSignInAttemptMethod(), request -> {
            begun.add(request);
            return request.getUser().equals(LOCKED)
                    ? BeginSignInAttemptResponse.newBuilder()
                            .setRetryDelay(Durations.fromMillis(89_500))
                            .build()
                    : BeginSignInAttemptResponse.newBuilder()
                            .setFactorBeforePasswordChange(true)
                            .build();
        });
        serve(SignInAttemptServiceGrpc.getFinishSignInAttemptMethod(), request -> {
            finished.add(request);
            return FinishSignInAttemptResponse.getDefaultInstance();
        });
    }

    private void serveSignIns() {
        serve(SignInServiceGrpc.getCreateSignInMethod(), request -> {
            signIns.put(request.getToken(), request.getSignIn());
            credentials.put(request.getToken(), request.getCredential());
            return CreateSignInResponse.newBuilder()
                    .setSignIn(request.getSignIn())
                    .build();
        });
        serve(SignInServiceGrpc.getGetSignInMethod(), request -> {
            SignIn signIn = signIns.entrySet().stream()
                    .filter(known -> known.getKey().equals(request.getToken())
                            || SignInToken.sha256(known.getKey()).equals(request.getTokenSha256()))
                    .map(Map.Entry::getValue)
                    .findFirst()
                    .orElseThrow(Status.NOT_FOUND::asRuntimeException);
            reads.add(request);
            boolean isDue =
                    areChecksDue.get() && request.getCheckedMethodsList().contains(signIn.getMethod());
            return GetSignInResponse.newBuilder()
                    .setSignIn(signIn)
                    .setCredential(isDue ? credentials.getOrDefault(request.getToken(), "") : "")
                    .build();
        });
        serve(SignInServiceGrpc.getConfirmSignInMethod(), request -> {
            credentials.put(request.getToken(), request.getCredential());
            SignIn changed = signIns.computeIfPresent(
                    request.getToken(),
                    (token, old) -> old.toBuilder()
                            .clearGroups()
                            .addAllGroups(request.getGroupsList())
                            .build());
            return ConfirmSignInResponse.newBuilder()
                    .setSignIn(Objects.requireNonNull(changed))
                    .build();
        });
        serve(SignInServiceGrpc.getDeleteSignInMethod(), request -> {
            signIns.remove(request.getToken());
            return DeleteSignInResponse.getDefaultInstance();
        });
    }

    private void serveDesktop() {
        serve(
                SessionServiceGrpc.getListSessionsMethod(),
                request -> ListSessionsResponse.newBuilder()
                        .addAllSessions(Stream.ofNullable(session.get())
                                .filter(found -> found.getState() != Session.State.STATE_ENDED)
                                .toList())
                        .build());
        serve(
                SessionServiceGrpc.getGetSessionMethod(),
                request -> GetSessionResponse.newBuilder()
                        .setSession(session.get())
                        .build());
        serve(ResourceServiceGrpc.getListUserResourcesMethod(), request -> {
            listedResource.set(request.getResource());
            if (!List.of("", "resources/office").contains(request.getResource())) {
                return ListUserResourcesResponse.getDefaultInstance();
            }
            String hash =
                    Hashing.sha256().hashString(icon, StandardCharsets.UTF_8).toString();
            boolean isHashed = request.getHashIcons() && !icon.isEmpty();
            return ListUserResourcesResponse.newBuilder()
                    .addResources(UserResource.newBuilder()
                            .setResource("resources/office")
                            .setIcon(isHashed ? "" : icon)
                            .setIconSha256(isHashed ? hash : "")
                            .setSeveralSessions(allowsSeveralSessions.get())
                            .setKind(kind.get()))
                    .build();
        });
        serve(LogonServiceGrpc.getPrepareLogonMethod(), request -> {
            logons.add(request);
            return Objects.requireNonNull(prepared.get())
                    .apply(PrepareLogonResponse.newBuilder())
                    .setAccount("alice")
                    .setHostName(hostName.get())
                    .setCertificateSha256(ByteString.copyFrom(certificate.get()))
                    .setOneTimePassword(oneTimePassword.get())
                    .build();
        });
    }

    private void serveAssignments(String host) {
        serve(SessionServiceGrpc.getAssignSessionMethod(), request -> {
            assignments.add(request);
            Optional<QueueEntry> entry = Objects.requireNonNull(queue.get()).map(Supplier::get);
            if (entry.isPresent()) {
                return AssignSessionResponse.newBuilder()
                        .setQueueEntry(entry.get())
                        .build();
            }
            return AssignSessionResponse.newBuilder()
                    .setAssignment(Objects.requireNonNull(assigned.get())
                            .apply(Assignment.newBuilder()
                                    .setSession("sessions/s-1-0")
                                    .setFence("7")
                                    .setEndpoint(host)
                                    .setHost("hosts/h1")
                                    .setRdpFile(new RdpFile()
                                            .set("full address", host)
                                            .set("username", request.getUser())
                                            .set("loadbalanceinfo", TICKET)
                                            .text())
                                    .setTicket(TICKET)))
                    .build();
        });
    }

    private void serveAgentlessHosts() {
        serve(HostServiceGrpc.getListAgentlessHostsMethod(), request -> {
            if (agentlessHosts.isEmpty()) {
                return ListAgentlessHostsResponse.getDefaultInstance();
            }
            int index = request.getPageToken().length();
            return ListAgentlessHostsResponse.newBuilder()
                    .addHosts(ListAgentlessHostsResponse.AgentlessHost.newBuilder()
                            .setHost(agentlessHosts.get(index)))
                    .setNextPageToken(index + 1 < agentlessHosts.size() ? "x".repeat(index + 1) : "")
                    .build();
        });
    }

    private void serveBackups() {
        services.computeIfAbsent(BackupServiceGrpc.SERVICE_NAME, ServerServiceDefinition::builder)
                .addMethod(
                        BackupServiceGrpc.getSaveBackupMethod(),
                        ServerCalls.asyncServerStreamingCall(
                                (request, observer) -> Objects.requireNonNull(backups.get())
                                        .accept((ServerCallStreamObserver<SaveBackupResponse>) observer)));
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
