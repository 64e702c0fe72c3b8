package io.usher.node.api;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Answer.UserSignedOut;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.SignOutUser;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.access.SignInLookup;
import io.usher.node.api.access.SignInScope;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.FieldChecks;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.mapping.EnumMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.RoleMapping;
import io.usher.node.api.mapping.Times;
import io.usher.node.api.mapping.UserFacts;
import io.usher.node.replication.ReadResult;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.CreateSignInResponse;
import io.usher.proto.v1.DeleteSignInRequest;
import io.usher.proto.v1.DeleteSignInResponse;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.GetSignInResponse;
import io.usher.proto.v1.SignIn.Method;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.SignOutUserRequest;
import io.usher.proto.v1.SignOutUserResponse;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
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
            CreateSignIn command = new CreateSignIn(sha256(request.getToken()), claims(request.getSignIn()));
            // The id follows from the token, so that a late retry does not bring back a sign-in that has ended.
            return call.submit(command, "sign-in-" + command.tokenSha256().substring(0, 32))
                    .thenCompose(committed -> lookup.find(call, command.tokenSha256()))
                    .thenApply(found -> CreateSignInResponse.newBuilder()
                            .setHeader(call.header(found))
                            .setSignIn(toProto(requireSame(required(found), command), isPortal))
                            .build());
        });
    }

    @Override
    public void getSignIn(GetSignInRequest request, StreamObserver<GetSignInResponse> observer) {
        boolean isPortal = SignInScope.isPortal();
        calls.answer(
                observer,
                call -> lookup.find(call, sha256(request.getToken()))
                        .thenApply(found -> GetSignInResponse.newBuilder()
                                .setHeader(call.header(found))
                                .setSignIn(toProto(required(found), isPortal))
                                .build()));
    }

    @Override
    public void deleteSignIn(DeleteSignInRequest request, StreamObserver<DeleteSignInResponse> observer) {
        calls.answer(
                observer,
                call -> call.submit(new DeleteSignIn(sha256(request.getToken())))
                        .thenApply(committed -> DeleteSignInResponse.newBuilder()
                                .setHeader(call.header(Call.accepted(committed)))
                                .build()));
    }

    @Override
    public void signOutUser(SignOutUserRequest request, StreamObserver<SignOutUserResponse> observer) {
        calls.answer(request, observer, call -> {
            UserName user = new FieldChecks()
                    .checkRequestId(request.getRequestId())
                    .required("user", () -> Names.user(request.getUser()));
            return call.submit(new SignOutUser(user), request.getRequestId())
                    .thenApply(committed -> SignOutUserResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .setEndedSignIns(((UserSignedOut) committed.reply()).signIns())
                            .build());
        });
    }

    private static String sha256(String token) {
        FieldChecks checks = new FieldChecks();
        if (!SignInToken.isWellFormed(token)) {
            checks.violate("token", "must be " + SignInToken.PREFIX + " and 32 bytes in base64url");
        }
        return checks.result(() -> SignInToken.sha256(token));
    }

    private static SignInClaims claims(io.usher.proto.v1.SignIn told) {
        FieldChecks checks = new FieldChecks();
        int saltBytes = told.getSalt().size();
        if (saltBytes != 0 && saltBytes != SALT_BYTES) {
            checks.violate("sign_in.salt", "must have " + SALT_BYTES + " bytes or none, found " + saltBytes);
        }
        SignInMethod method = checks.required("sign_in.method", () -> METHODS.toCore(told.getMethod()));
        String salt = HexFormat.of().formatHex(told.getSalt().toByteArray());
        if (method == SignInMethod.CALLER) {
            return SignInScope.ofCaller(salt);
        }
        SignInScope.requirePortal();
        Supplier<UserName> user = checks.check("sign_in.user", () -> Names.user(told.getUser()));
        Supplier<List<GroupName>> groups = checks.check("sign_in.groups", () -> UserFacts.groups(told.getGroupsList()));
        return checks.result(() -> new SignInClaims(user.get(), groups.get(), method, salt, List.of(), List.of()));
    }

    private static SignIn required(ReadResult<Optional<SignIn>> found) {
        return found.value().orElseThrow(() -> ApiException.of(ErrorReason.ERROR_REASON_SIGN_IN_NOT_FOUND));
    }

    private static SignIn requireSame(SignIn found, CreateSignIn command) {
        FieldChecks checks = new FieldChecks();
        if (!found.claims().equals(command.claims())) {
            checks.violate("token", "must be new, found that of another sign-in");
        }
        return checks.result(() -> found);
    }

    private io.usher.proto.v1.SignIn toProto(SignIn signIn, boolean withSalt) {
        SignInClaims claims = signIn.claims();
        return io.usher.proto.v1.SignIn.newBuilder()
                .setUser(claims.user().value())
                .addAllGroups(claims.groups().stream().map(GroupName::value).toList())
                .setMethod(METHODS.toProto(claims.method()))
                .setExpireTime(Times.of(signIn.ends()))
                .addAllRoles(authorization.caller(signIn, "").sortedRoles().stream()
                        .map(RoleMapping::toProto)
                        .toList())
                .setSalt(ByteString.copyFrom(HexFormat.of().parseHex(withSalt ? claims.salt() : "")))
                .build();
    }
}
