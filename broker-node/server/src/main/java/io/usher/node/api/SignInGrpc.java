package io.usher.node.api;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Answer.UserSignedOut;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.SignOutUser;
import io.usher.core.command.UpdateSignIn;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.SignInStatus;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.core.state.table.UserRecords;
import io.usher.node.api.access.ActivityScope;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.access.SignInLookup;
import io.usher.node.api.access.SignInScope;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.factor.SecondFactorGate;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.EnumMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.RoleMapping;
import io.usher.node.api.mapping.Times;
import io.usher.node.api.mapping.UserFacts;
import io.usher.node.api.signin.RemovedMethods;
import io.usher.node.api.signin.ReportedDomain;
import io.usher.node.api.signin.SignInFields;
import io.usher.node.api.signin.SignInUse;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AccountDomain;
import io.usher.proto.v1.ConfirmSignInRequest;
import io.usher.proto.v1.ConfirmSignInResponse;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.CreateSignInResponse;
import io.usher.proto.v1.DeleteSignInRequest;
import io.usher.proto.v1.DeleteSignInResponse;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.GetSignInResponse;
import io.usher.proto.v1.ListSignInsRequest;
import io.usher.proto.v1.ListSignInsResponse;
import io.usher.proto.v1.RedeemSignInLinkRequest;
import io.usher.proto.v1.RedeemSignInLinkResponse;
import io.usher.proto.v1.SignIn.Method;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.SignOutUserRequest;
import io.usher.proto.v1.SignOutUserResponse;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves the gRPC service for sign-ins. Tokens go no further than this class: only their hashes do. */
public final class SignInGrpc extends SignInServiceGrpc.SignInServiceImplBase {

    private static final int SALT_BYTES = 16;

    private static final EnumMapping<SignInMethod, Method> METHODS =
            EnumMapping.of(SignInMethod.class, Method.class, "METHOD_");

    private final Calls calls;
    private final SignInLookup lookup;
    private final Authorization authorization;

    /** @param authorization has to accept sign-ins */
    public SignInGrpc(Calls calls, Authorization authorization) {
        this.calls = calls;
        this.lookup = authorization.signIns();
        this.authorization = authorization;
    }

    @Override
    public void createSignIn(CreateSignInRequest request, StreamObserver<CreateSignInResponse> observer) {
        boolean isPortal = SignInScope.isPortal();
        calls.answer(observer, call -> {
            CreateSignIn command = command(call, request);
            // A password that has been changed must reach the access record.
            if (!command.passwordChanged()) {
                call.refundIfUnavailable(calls.quotas()
                        .chargeSignIn(
                                call.names().user(command.claims().user()),
                                command.source().orElseThrow().clientAddress()));
            }
            return ReportedDomain.adopt(
                            call, isPortal ? request.getAccountDomain() : AccountDomain.getDefaultInstance())
                    .thenCompose(adopted -> create(call, command, request))
                    .thenApply(found -> CreateSignInResponse.newBuilder()
                            .setHeader(call.header(found))
                            .setSignIn(toProto(requireSame(required(found), command), isPortal))
                            .build());
        });
    }

    private static CreateSignIn command(Call call, CreateSignInRequest request) {
        String token = sha256(request.getToken());
        SignInClaims claims = claims(call, request.getSignIn());
        if (claims.method() == SignInMethod.CALLER) {
            return new CreateSignIn(
                    token,
                    claims,
                    Optional.of(new SignInSource(Caller.current().address(), "")),
                    "",
                    "",
                    "",
                    Optional.empty());
        }
        FieldChecks checks = new FieldChecks();
        Supplier<SignInSource> source = checks.check(
                "sign_in.client_address",
                () -> SignInFields.source(call, request.getSignIn().getClientAddress()));
        Supplier<String> browser =
                checks.check("browser_secret", () -> SignInFields.browserSha256(request.getBrowserSecret()));
        Supplier<String> credential =
                checks.check("credential", () -> SignInStatus.requireCredential(request.getCredential()));
        CreateSignIn command = checks.result(() -> new CreateSignIn(
                token,
                request.getPasswordExpired() ? claims.withExpiredPassword() : claims,
                Optional.of(source.get()),
                browser.get(),
                credential.get(),
                "",
                SignInFields.account(request)));
        String expired = request.getExpiredToken().isEmpty() ? "" : sha256("expired_token", request.getExpiredToken());
        return request.getPasswordChanged() ? command.afterPasswordChange(expired) : command;
    }

    private CompletionStage<ReadResult<Optional<SignIn>>> create(
            Call call, CreateSignIn command, CreateSignInRequest request) {
        // The id follows from the token, so that a late retry does not bring back a sign-in that has ended.
        return call.submit(command, "sign-in-" + command.tokenSha256().substring(0, 32))
                .thenCompose(committed -> RemovedMethods.endIfRemoved(call, request, command))
                .thenCompose(checked -> SecondFactorGate.requireNotWaiting(calls, call, command.tokenSha256()))
                .thenCompose(complete -> lookup.findWithLinks(call, command.tokenSha256()));
    }

    @Override
    public void redeemSignInLink(RedeemSignInLinkRequest request, StreamObserver<RedeemSignInLinkResponse> observer) {
        calls.answer(observer, call -> {
            String link = sha256("link_token", request.getLinkToken());
            String token = sha256(request.getToken());
            SignInSource source = new FieldChecks()
                    .required("client_address", () -> SignInFields.source(call, request.getClientAddress()));
            // Anyone can show a made-up link, which must cost no entry in the log. A retry finds its sign-in.
            return lookup.findWithLinks(call, link)
                    .thenCompose(found -> found.value()
                            .filter(SignIn::isLink)
                            .map(open -> create(
                                    call,
                                    new CreateSignIn(
                                            token, open.claims(), Optional.of(source), "", "", link, Optional.empty()),
                                    CreateSignInRequest.getDefaultInstance()))
                            .orElseGet(() -> lookup.find(call, token)))
                    .thenApply(found -> RedeemSignInLinkResponse.newBuilder()
                            .setHeader(call.header(found))
                            .setSignIn(toProto(required(found), true))
                            .build());
        });
    }

    @Override
    public void getSignIn(GetSignInRequest request, StreamObserver<GetSignInResponse> observer) {
        boolean isPortal = SignInScope.isPortal();
        calls.answer(
                observer,
                call -> find(call, request).thenCompose(found -> {
                    SignIn signIn = required(found);
                    boolean canCheck = isPortal
                            && request.getCheckedMethodsList()
                                    .contains(METHODS.toProto(signIn.claims().method()));
                    SignInUse use = new SignInUse(calls);
                    CompletionStage<?> recorded =
                            request.getBackground() ? CompletableFuture.completedStage(true) : use.recordUse(signIn);
                    CompletionStage<Optional<String>> check =
                            canCheck ? use.claimCheck(signIn) : CompletableFuture.completedStage(Optional.empty());
                    return check.thenCombine(
                            recorded,
                            (credential, done) -> GetSignInResponse.newBuilder()
                                    .setCloseTunnels(true)
                                    .setHeader(call.header(found))
                                    .setSignIn(toProto(signIn, isPortal))
                                    .setCredential(credential.orElse(""))
                                    .build());
                }));
    }

    private CompletionStage<ReadResult<Optional<SignIn>>> find(Call call, GetSignInRequest request) {
        if (request.getPasswordExpired()) {
            return lookup.findForPasswordChange(call, sha256(request.getToken()));
        }
        if (request.getTokenSha256().isEmpty()) {
            return lookup.find(call, sha256(request.getToken()));
        }
        SignInScope.requirePortalForHash();
        return lookup.find(call, request.getTokenSha256());
    }

    @Override
    public void confirmSignIn(ConfirmSignInRequest request, StreamObserver<ConfirmSignInResponse> observer) {
        calls.answer(observer, call -> {
            String token = sha256(request.getToken());
            FieldChecks checks = new FieldChecks();
            List<GroupName> groups = checks.required("groups", () -> UserFacts.groups(request.getGroupsList()));
            UpdateSignIn command = checks.required(
                    "credential",
                    () -> new UpdateSignIn(
                            token,
                            UpdateSignIn.Step.CONFIRM,
                            groups,
                            request.getCredential(),
                            SignInFields.areUnknown(call, groups, request.getGroupsUnknown())));
            return lookup.find(call, token)
                    .thenApply(SignInGrpc::required)
                    .thenCompose(live -> call.submit(command, ""))
                    .thenCompose(committed -> lookup.find(call, token))
                    .thenApply(found -> ConfirmSignInResponse.newBuilder()
                            .setHeader(call.header(found))
                            .setSignIn(toProto(required(found), true))
                            .build());
        });
    }

    @Override
    public void listSignIns(ListSignInsRequest request, StreamObserver<ListSignInsResponse> observer) {
        calls.answer(observer, call -> {
            Optional<UserName> user =
                    new FieldChecks().required("user", () -> Names.optional(request.getUser(), Names::user));
            Page page = Page.of(
                    request.getPageSize(),
                    request.getPageToken(),
                    "ListSignIns",
                    request.getUser(),
                    request.getUserContains());
            String part = NameForm.lowerCase(request.getUserContains());
            return call.read(
                            request.getConsistency(),
                            ActivityScope.guarded("listing sign-ins", view -> list(view, user, part, page)))
                    .thenApply(found -> ListSignInsResponse.newBuilder()
                            .setHeader(call.header(found))
                            .addAllSignIns(found.value()
                                    .map(signIn -> toProto(signIn, false).toBuilder()
                                            .clearGroups()
                                            .build())
                                    .objects())
                            .setNextPageToken(found.value().nextToken(page))
                            .build());
        });
    }

    private Listing<SignIn> list(BrokerView view, Optional<UserName> user, String part, Page page) {
        UserRecords<SignIn> table = view.security().signIns();
        return Listing.of(
                        page,
                        user.isPresent() ? table.of(user.get()) : table.all(),
                        signIn -> sortable(signIn.id().index())
                                + sortable(signIn.id().ordinal()),
                        signIn -> !signIn.isLink()
                                && signIn.user().value().contains(part)
                                && lookup.live(view, signIn.tokenSha256()).isPresent())
                .map(signIn -> signIn.under(view.securitySettings()));
    }

    private static String sortable(long number) {
        return HexFormat.of().toHexDigits(number);
    }

    @Override
    public void deleteSignIn(DeleteSignInRequest request, StreamObserver<DeleteSignInResponse> observer) {
        calls.answer(observer, call -> {
            String token = sha256(request.getToken());
            // Anyone can make a portal present an invented token, which must cost no entry in the log.
            return call.read(
                            Freshness.LINEARIZABLE,
                            view -> view.security().signIn(token).isPresent())
                    .thenCompose(exists -> exists.value()
                            ? call.submit(new DeleteSignIn(token))
                                    .thenApply(Call::accepted)
                                    .thenApply(call::header)
                            : CompletableFuture.completedFuture(call.header(exists)))
                    .thenApply(header ->
                            DeleteSignInResponse.newBuilder().setHeader(header).build());
        });
    }

    @Override
    public void signOutUser(SignOutUserRequest request, StreamObserver<SignOutUserResponse> observer) {
        calls.answer(request, observer, call -> {
            UserName user = new FieldChecks()
                    .checkRequestId(request.getRequestId())
                    .required("user", () -> Names.user(request.getUser()));
            // A sign-out also forgets the groups by which an account is known to be staff.
            return authorization
                    .staff()
                    .guard(call, "signing out a staff member", user)
                    .thenCompose(allowed -> call.submit(new SignOutUser(user), request.getRequestId()))
                    .thenApply(committed -> SignOutUserResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .setEndedSignIns(((UserSignedOut) committed.reply()).signIns())
                            .build());
        });
    }

    private static String sha256(String token) {
        return sha256("token", token);
    }

    private static String sha256(String field, String token) {
        FieldChecks checks = new FieldChecks();
        if (!SignInToken.isWellFormed(token)) {
            checks.violate(field, "must be " + SignInToken.PREFIX + " and 32 bytes in base64url");
        }
        return checks.result(() -> SignInToken.sha256(token));
    }

    private static SignInClaims claims(Call call, io.usher.proto.v1.SignIn given) {
        FieldChecks checks = new FieldChecks();
        int saltBytes = given.getSalt().size();
        if (saltBytes != 0 && saltBytes != SALT_BYTES) {
            checks.violate("sign_in.salt", "must have " + SALT_BYTES + " bytes or none, found " + saltBytes);
        }
        SignInMethod method = checks.required("sign_in.method", () -> METHODS.toCore(given.getMethod()));
        String salt = HexFormat.of().formatHex(given.getSalt().toByteArray());
        if (method == SignInMethod.CALLER) {
            return SignInScope.ofCaller(salt);
        }
        SignInScope.requirePortal();
        Supplier<UserName> user = checks.check("sign_in.user", () -> Names.user(given.getUser()));
        Supplier<List<GroupName>> groups =
                checks.check("sign_in.groups", () -> UserFacts.groups(given.getGroupsList()));
        Supplier<Optional<HostId>> host =
                checks.check("sign_in.host", () -> Names.optional(given.getHost(), Names::host));
        if (!given.getHost().isEmpty() && method != SignInMethod.HOST_ACCOUNT) {
            checks.violate("sign_in.host", "must be empty unless the method is METHOD_HOST_ACCOUNT");
        }
        return checks.result(() -> new SignInClaims(
                user.get(),
                groups.get(),
                method,
                salt,
                List.of(),
                List.of(),
                host.get(),
                false,
                SignInFields.areUnknown(call, groups.get(), given.getGroupsUnknown())));
    }

    private static SignIn required(ReadResult<Optional<SignIn>> found) {
        return found.value().orElseThrow(() -> ApiException.of(ErrorReason.ERROR_REASON_SIGN_IN_NOT_FOUND));
    }

    private static SignIn requireSame(SignIn found, CreateSignIn command) {
        FieldChecks checks = new FieldChecks();
        if (!found.claims().equals(command.claims())) {
            checks.violate("token", "must be unique, found one that another sign-in uses");
        }
        return checks.result(() -> found);
    }

    private io.usher.proto.v1.SignIn toProto(SignIn signIn, boolean withSalt) {
        SignInClaims claims = signIn.claims();
        io.usher.proto.v1.SignIn.Builder message = io.usher.proto.v1.SignIn.newBuilder();
        signIn.source()
                .ifPresent(source ->
                        message.setClientAddress(source.clientAddress()).setGateway(source.gateway()));
        signIn.status()
                .ifPresent(status ->
                        message.setCreateTime(Times.of(status.began())).setUseTime(Times.of(status.used())));
        return message.setUser(claims.user().value())
                .addAllGroups(claims.groups().stream().map(GroupName::value).toList())
                .setGroupsUnknown(!claims.areGroupsKnown())
                .setMethod(METHODS.toProto(claims.method()))
                .setHost(claims.host().map(Names::of).orElse(""))
                .setExpireTime(Times.of(signIn.ends()))
                .addAllRoles(authorization.caller(signIn, "").sortedRoles().stream()
                        .map(RoleMapping::toProto)
                        .toList())
                .setSalt(ByteString.copyFrom(HexFormat.of().parseHex(withSalt ? claims.salt() : "")))
                .build();
    }
}
