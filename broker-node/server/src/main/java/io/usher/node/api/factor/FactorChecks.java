package io.usher.node.api.factor;

import io.usher.core.command.Refusal;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.FactorAttempt;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.NewFactor;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.factor.Passkeys;
import io.usher.node.factor.SiteKeys;
import io.usher.node.factor.Totp;
import io.usher.proto.v1.CreateChallengeRequest;
import io.usher.proto.v1.CreateChallengeResponse;
import io.usher.proto.v1.EnrollSecondFactorRequest;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.VerifySecondFactorRequest;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Checks what a browser has sent against what the site knows. The result counts only when the log says so. */
final class FactorChecks {

    private final SiteKeys keys;
    private final InstantSource clock;
    private final Executor worker;

    /** @param worker verifies passkeys, which takes too long for the thread of a connection */
    FactorChecks(SiteKeys keys, InstantSource clock, Executor worker) {
        this.keys = keys;
        this.clock = clock;
        this.worker = worker;
    }

    static void requireOne(String code, String passkey) {
        FieldChecks checks = new FieldChecks();
        if (!code.isEmpty() && (!code.matches("[0-9]{6}") || !passkey.isEmpty())) {
            checks.violate("code", "must have six digits, and be empty beside a passkey");
        }
        if (passkey.length() > Passkeys.MAX_ANSWER) {
            checks.violate("passkey", "must have at most " + Passkeys.MAX_ANSWER + " characters");
        }
        checks.result(() -> code);
    }

    CompletionStage<FactorAttempt> attempt(Applicant applicant, Browser browser, VerifySecondFactorRequest request) {
        if (!request.getPasskey().isEmpty()) {
            return CompletableFuture.supplyAsync(
                    () -> browser.requirePasskeys(applicant).signed(applicant.challenge(), request.getPasskey()),
                    worker);
        }
        if (!request.getCode().isEmpty()) {
            return fitting(applicant.totp(), request.getCode(), "")
                    .thenApply(found -> found.map(fit -> new FactorAttempt(
                                    FactorKind.TOTP, fit.credential().keyId(), fit.counter(), ""))
                            .orElseGet(() -> FactorAttempt.wrong(FactorKind.TOTP)));
        }
        return CompletableFuture.completedFuture(applicant
                .policy()
                .acceptedOf(request.getProviderClaimsList())
                .map(claim -> new FactorAttempt(FactorKind.PROVIDER, claim, 0, ""))
                .orElseGet(() -> new FactorAttempt(FactorKind.NETWORK, browser.address(), 0, "")));
    }

    CompletionStage<Optional<NewFactor>> newFactor(
            Applicant applicant, Browser browser, EnrollSecondFactorRequest request) {
        return request.getPasskey().isEmpty()
                ? fitting(applicant.offeredTotp(), request.getCode(), applicant.challenge())
                : CompletableFuture.supplyAsync(
                        () -> browser.requirePasskeys(applicant).created(applicant.challenge(), request.getPasskey()),
                        worker);
    }

    private CompletionStage<Optional<NewFactor>> fitting(Optional<Credential> totp, String code, String challenge) {
        if (totp.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        String id = totp.get().keyId();
        return keys.find(id)
                .thenApply(key -> key.orElseThrow(() -> ApiException.of(
                        ErrorReason.ERROR_REASON_SECOND_FACTOR_KEY_MISSING, new Refusal.Detail("key", id))))
                .thenApply(key -> Totp.stepOf(key.open(totp.get()), code, clock.instant()).stream()
                        .mapToObj(step -> new NewFactor(totp.get(), step, challenge))
                        .findFirst());
    }

    /** Returns a new challenge, and adds to the response what the browser needs to answer it. */
    CompletionStage<String> challenge(
            Applicant applicant,
            Browser browser,
            CreateChallengeRequest.Purpose purpose,
            CreateChallengeResponse.Builder response) {
        if (purpose != CreateChallengeRequest.Purpose.PURPOSE_VERIFY_PASSKEY) {
            applicant.requireMayEnroll();
        }
        if (purpose == CreateChallengeRequest.Purpose.PURPOSE_ENROLL_TOTP) {
            return offerTotp(applicant, response);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    String challenge = Passkeys.newChallenge();
                    Passkeys passkeys = browser.requirePasskeys(applicant);
                    response.setPasskeyOptions(
                            purpose == CreateChallengeRequest.Purpose.PURPOSE_ENROLL_PASSKEY
                                    ? passkeys.creationOptions(challenge)
                                    : passkeys.requestOptions(challenge));
                    return challenge;
                },
                worker);
    }

    /** A sign-in keeps its secret: the user may have given it to an app before the page was reloaded. */
    private CompletionStage<String> offerTotp(Applicant applicant, CreateChallengeResponse.Builder response) {
        Optional<Credential> offered = applicant.offeredTotp();
        return offered.map(totp -> keys.find(totp.keyId()))
                .orElseGet(keys::forSealing)
                .thenApply(key -> key.orElseThrow(() -> ApiException.of(ErrorReason.ERROR_REASON_NOT_READY)))
                .thenApply(key -> {
                    byte[] secret = offered.map(key::open).orElseGet(Totp::newSecret);
                    response.setTotpSecret(Totp.text(secret))
                            .setTotpUri(Totp.uri(
                                    secret,
                                    applicant.portalName(),
                                    applicant.own().user().value()));
                    return Applicant.challengeOf(offered.orElseGet(() -> key.seal(secret)));
                });
    }
}
