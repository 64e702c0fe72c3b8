package io.usher.node.api.factor;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Answer;
import io.usher.core.command.ChallengeSignIn;
import io.usher.core.command.EnrollSecondFactor;
import io.usher.core.command.ResetSecondFactors;
import io.usher.core.command.VerifySecondFactor;
import io.usher.core.model.LogTime;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.NewFactor;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.core.state.factor.FactorView;
import io.usher.node.api.access.StaffAccounts;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.Times;
import io.usher.node.factor.Passkeys;
import io.usher.node.factor.SiteKeys;
import io.usher.node.replication.Committed;
import io.usher.node.replication.ReadResult;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.CreateChallengeRequest;
import io.usher.proto.v1.CreateChallengeResponse;
import io.usher.proto.v1.EnrollSecondFactorRequest;
import io.usher.proto.v1.EnrollSecondFactorResponse;
import io.usher.proto.v1.GetSecondFactorOptionsRequest;
import io.usher.proto.v1.GetSecondFactorOptionsResponse;
import io.usher.proto.v1.ListSecondFactorsRequest;
import io.usher.proto.v1.ListSecondFactorsResponse;
import io.usher.proto.v1.ResetSecondFactorsRequest;
import io.usher.proto.v1.ResetSecondFactorsResponse;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.UserSecondFactors;
import io.usher.proto.v1.VerifySecondFactorRequest;
import io.usher.proto.v1.VerifySecondFactorResponse;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Serves the gRPC service for second factors. */
public final class SecondFactorGrpc extends SecondFactorServiceGrpc.SecondFactorServiceImplBase {

    private final Calls calls;
    private final FactorChecks checks;
    private final StaffAccounts staff;

    /** @param worker verifies passkeys */
    public SecondFactorGrpc(Calls calls, SiteKeys keys, StaffAccounts staff, Executor worker) {
        this.staff = staff;
        this.calls = calls;
        this.checks = new FactorChecks(keys, calls.clock(), worker);
    }

    private CompletionStage<ReadResult<Applicant>> read(Call call, Browser browser) {
        return Applicant.read(call, browser, staff, calls.logTime());
    }

    /** For a step that writes to the log, which a password alone can cause. */
    private CompletionStage<ReadResult<Applicant>> readAndCharge(Call call, Browser browser) {
        return read(call, browser).thenApply(found -> {
            call.refundIfUnavailable(calls.quotas()
                    .chargeSignIn(call.names().user(found.value().signIn().user()), browser.address()));
            return found;
        });
    }

    @Override
    public void getSecondFactorOptions(
            GetSecondFactorOptionsRequest request, StreamObserver<GetSecondFactorOptionsResponse> observer) {
        calls.answer(observer, call -> {
            Browser browser = Browser.of(request.getClient());
            return read(call, browser).thenApply(found -> {
                Applicant applicant = found.value();
                Optional<Passkeys> passkeys = browser.passkeys(applicant);
                return GetSecondFactorOptionsResponse.newBuilder()
                        .setHeader(call.header(found))
                        .setUser(applicant.signIn().user().value())
                        .setNeeded(!applicant.isComplete())
                        .setHasTotp(applicant.totp().isPresent())
                        .setHasPasskey(passkeys.filter(Passkeys::areEnrolled).isPresent())
                        .setMayEnroll(applicant.mayEnroll())
                        .setPasskeysPossible(passkeys.isPresent())
                        .build();
            });
        });
    }

    @Override
    public void createChallenge(CreateChallengeRequest request, StreamObserver<CreateChallengeResponse> observer) {
        calls.answer(observer, call -> {
            Browser browser = Browser.of(request.getClient());
            CreateChallengeRequest.Purpose purpose = request.getPurpose();
            if (purpose == CreateChallengeRequest.Purpose.PURPOSE_UNSPECIFIED
                    || purpose == CreateChallengeRequest.Purpose.UNRECOGNIZED) {
                throw InvalidFieldsException.of("purpose", "must be set to a known value");
            }
            CreateChallengeResponse.Builder response = CreateChallengeResponse.newBuilder();
            return readAndCharge(call, browser)
                    .thenCompose(found -> checks.challenge(found.value(), browser, purpose, response))
                    .thenCompose(challenge -> call.submit(new ChallengeSignIn(browser.tokenSha256(), challenge), ""))
                    .thenApply(committed ->
                            response.setHeader(call.header(committed)).build());
        });
    }

    @Override
    public void verifySecondFactor(
            VerifySecondFactorRequest request, StreamObserver<VerifySecondFactorResponse> observer) {
        calls.answer(observer, call -> {
            Browser browser = Browser.of(request.getClient());
            FactorChecks.requireOne(request.getCode(), request.getPasskey());
            return readAndCharge(call, browser)
                    .thenCompose(found -> checks.attempt(found.value(), browser, request))
                    .thenCompose(attempt -> call.submit(
                            new VerifySecondFactor(browser.tokenSha256(), attempt, browser.address()),
                            request.getRequestId()))
                    .thenApply(committed -> VerifySecondFactorResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .setAccepted(isAccepted(committed))
                            .build());
        });
    }

    @Override
    public void enrollSecondFactor(
            EnrollSecondFactorRequest request, StreamObserver<EnrollSecondFactorResponse> observer) {
        calls.answer(observer, call -> {
            Browser browser = Browser.of(request.getClient());
            FactorChecks.requireOne(request.getCode(), request.getPasskey());
            return readAndCharge(call, browser).thenCompose(found -> {
                found.value().requireMayEnroll();
                return checks.newFactor(found.value(), browser, request)
                        .thenCompose(factor -> factor.isPresent()
                                ? enroll(call, browser, factor.get())
                                : CompletableFuture.completedFuture(EnrollSecondFactorResponse.newBuilder()
                                        .setHeader(call.header(found))
                                        .build()));
            });
        });
    }

    private static CompletionStage<EnrollSecondFactorResponse> enroll(Call call, Browser browser, NewFactor factor) {
        return call.submit(
                        new EnrollSecondFactor(browser.tokenSha256(), factor, browser.linkSha256(), browser.address()),
                        "")
                .thenApply(committed -> EnrollSecondFactorResponse.newBuilder()
                        .setHeader(call.header(committed))
                        .setAccepted(isAccepted(committed))
                        .build());
    }

    private static boolean isAccepted(Committed committed) {
        return ((Answer.SecondFactorChecked) committed.reply()).accepted();
    }

    @Override
    public void listSecondFactors(
            ListSecondFactorsRequest request, StreamObserver<ListSecondFactorsResponse> observer) {
        calls.answer(observer, call -> {
            Optional<UserName> user = Optional.of(request.getUser())
                    .filter(name -> !name.isEmpty())
                    .map(name -> new FieldChecks().required("user", () -> Names.user(name)));
            Page page = Page.of(request.getPageSize(), request.getPageToken(), "ListSecondFactors", request.getUser());
            return call.read(request.getConsistency(), view -> listing(view, page, user))
                    .thenApply(found -> ListSecondFactorsResponse.newBuilder()
                            .setHeader(call.header(found))
                            .addAllUsers(found.value().map(this::toProto).objects())
                            .setNextPageToken(found.value().nextToken(page))
                            .build());
        });
    }

    private static Listing<UserFactors> listing(BrokerView view, Page page, Optional<UserName> user) {
        FactorView factors = view.security().secondFactors();
        Collection<UserFactors> wanted =
                user.isPresent() ? factors.of(user.get()).stream().toList() : factors.users();
        NameForm names = view.names();
        return Listing.of(page, wanted, own -> names.user(own.user()), own -> true);
    }

    private UserSecondFactors toProto(UserFactors own) {
        LogTime now = calls.logTime();
        UserSecondFactors.Builder shown = UserSecondFactors.newBuilder()
                .setUser(own.user().value())
                .setTotp(!own.of(FactorKind.TOTP).isEmpty())
                .setPasskeys(own.of(FactorKind.PASSKEY).size())
                .setWrongCodes(own.wrongCodes());
        if (own.lockedUntil().isAfter(now)) {
            shown.setUnlockTime(Times.of(own.lockedUntil()));
        }
        own.link()
                .filter(link -> link.ends().isAfter(now))
                .ifPresent(link -> shown.setLinkExpireTime(Times.of(link.ends())));
        return shown.build();
    }

    @Override
    public void resetSecondFactors(
            ResetSecondFactorsRequest request, StreamObserver<ResetSecondFactorsResponse> observer) {
        calls.answer(request, observer, call -> {
            FieldChecks fields = new FieldChecks().checkRequestId(request.getRequestId());
            if (!request.getLinkSecret().matches("[A-Za-z0-9_-]{43}")) {
                fields.violate("link_secret", "must be 32 random bytes in base64url, without padding");
            }
            UserName user = fields.required("user", () -> Names.user(request.getUser()));
            String link = SignInToken.sha256(request.getLinkSecret());
            boolean isOperator = !Caller.current().hasAny(AccessTable.ADMINISTRATORS);
            return staff.guard(call, "resetting the second factors of a staff member", user)
                    .thenCompose(allowed ->
                            call.submit(new ResetSecondFactors(user, link, isOperator), request.getRequestId()))
                    .thenApply(committed -> ResetSecondFactorsResponse.newBuilder()
                            .setHeader(call.header(committed))
                            .build());
        });
    }
}
