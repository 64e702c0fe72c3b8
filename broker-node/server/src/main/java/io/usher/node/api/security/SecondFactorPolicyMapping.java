package io.usher.node.api.security;

import io.usher.core.model.AddressRange;
import io.usher.core.model.LogTime;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Times;
import io.usher.proto.v1.SecuritySettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Maps the security settings about second factors. */
final class SecondFactorPolicyMapping {

    private SecondFactorPolicyMapping() {}

    static Supplier<SecondFactorPolicy> read(FieldChecks checks, SecuritySettings given) {
        Supplier<Optional<LogTime>> end = checks.check(
                "security_settings.enroll_end_time",
                () -> given.hasEnrollEndTime() ? Optional.of(Times.time(given.getEnrollEndTime())) : Optional.empty());
        Supplier<List<AddressRange>> networks = checks.check(
                "security_settings.second_factor_exempt_networks",
                () -> SecondFactorPolicy.requireNetworks(given.getSecondFactorExemptNetworksList().stream()
                        .map(AddressRange::new)
                        .toList()));
        Supplier<List<String>> claims = checks.check(
                "security_settings.second_factor_claims",
                () -> SecondFactorPolicy.requireClaims(given.getSecondFactorClaimsList()));
        return () -> new SecondFactorPolicy(given.getSecondFactorRequired(), end.get(), networks.get(), claims.get());
    }

    static SecuritySettings toProto(SecondFactorPolicy policy) {
        SecuritySettings.Builder settings = SecuritySettings.newBuilder()
                .setSecondFactorRequired(policy.required())
                .addAllSecondFactorExemptNetworks(policy.exemptNetworks().stream()
                        .map(AddressRange::value)
                        .toList())
                .addAllSecondFactorClaims(policy.providerClaims());
        policy.enrollUntil().map(Times::of).ifPresent(settings::setEnrollEndTime);
        return settings.build();
    }
}
