package io.usher.core.model.factor;

import io.usher.core.model.AddressRange;
import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What the site asks for beside the first factor.
 *
 * @param enrollUntil the end of enrollment at first use; empty for none, which from feature level 7 is only possible
 *     while no factor is required
 * @param exemptNetworks clients there need no second factor
 * @param providerClaims {@code acr=VALUE} or {@code amr=VALUE}: each shows that an OpenID Connect provider has checked
 *     a second factor
 */
public record SecondFactorPolicy(
        boolean required,
        Optional<LogTime> enrollUntil,
        List<AddressRange> exemptNetworks,
        List<String> providerClaims) {

    public static final SecondFactorPolicy OFF = new SecondFactorPolicy(false, Optional.empty(), List.of(), List.of());

    private static final int MAX_ENTRIES = 64;

    /** Long enough for most users to sign in once, also around a week's holiday. */
    private static final Duration ENROLLMENT_PERIOD = Duration.ofDays(14);

    public SecondFactorPolicy {
        exemptNetworks = requireNetworks(exemptNetworks);
        providerClaims = requireClaims(providerClaims);
    }

    /** Returns valid exempt networks, and throws for any others. */
    public static List<AddressRange> requireNetworks(List<AddressRange> networks) {
        Range.require("number of exempt networks", networks.size(), 0, MAX_ENTRIES);
        return List.copyOf(networks);
    }

    /** Returns valid claims of a provider, and throws for any others. */
    public static List<String> requireClaims(List<String> claims) {
        Range.require("number of claims", claims.size(), 0, MAX_ENTRIES);
        if (!claims.stream().allMatch(claim -> claim.matches("(acr|amr)=[!-~]{1,200}"))) {
            throw new IllegalArgumentException("a claim must look like acr=VALUE or amr=VALUE");
        }
        return List.copyOf(claims);
    }

    /**
     * This policy, with an end of enrollment if it requires a factor. A site that has required one keeps its end, so
     * that settings without one do not reopen enrollment.
     */
    public SecondFactorPolicy withEnrollmentEnd(SecondFactorPolicy before, LogTime now) {
        if (!required || enrollUntil.isPresent()) {
            return this;
        }
        LogTime end = before.enrollUntil.filter(any -> before.required).orElseGet(() -> now.plus(ENROLLMENT_PERIOD));
        return new SecondFactorPolicy(true, Optional.of(end), exemptNetworks, providerClaims);
    }

    public boolean exempts(String address) {
        return exemptNetworks.stream().anyMatch(network -> network.contains(address));
    }

    /** The first of a provider's claims that shows a second factor. */
    public Optional<String> acceptedOf(List<String> claims) {
        return claims.stream().filter(providerClaims::contains).findFirst();
    }

    public boolean accepts(FactorProof proof) {
        return switch (proof.kind()) {
            case TOTP, PASSKEY -> true;
            case NETWORK -> exempts(proof.evidence());
            case PROVIDER -> providerClaims.contains(proof.evidence());
        };
    }
}
