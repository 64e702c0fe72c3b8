package io.usher.core.model.gateway;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogTime;
import java.time.Duration;
import java.util.List;

/**
 * A gateway of the site.
 *
 * @param since when it entered its state; for one that is down, when it reported last
 * @param reported when it reported last
 * @param hadOwnSignIn whether an earlier report had sign-in methods from its own file
 */
public record Gateway(
        GatewayId id,
        GatewayProfile profile,
        GatewayState state,
        LogTime since,
        LogTime reported,
        @AddedLater(level = 7) boolean hadOwnSignIn) {

    /** How long a gateway may go without a report. It sends three in this time. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Whether its own file sets the sign-in methods, or ever has. It then takes no host accounts by default. */
    public boolean hasHadOwnSignIn() {
        return hadOwnSignIn || hasOwnSignIn();
    }

    /** Whether its own file sets the sign-in methods. */
    public boolean hasOwnSignIn() {
        return profile.sections().stream()
                .anyMatch(status -> status.overridden() && status.section().startsWith("sign-in."));
    }

    public boolean isUp() {
        return state == GatewayState.UP;
    }

    /** Whether it still counts as up, but has not reported in time. */
    public boolean isOverdue(LogTime now) {
        return isUp() && !reported.plus(TIMEOUT).isAfter(now);
    }

    /** Its certificates that need attention. None unless it is up, since they may have been renewed meanwhile. */
    public List<GatewayCertificate> expiringCertificates(LogTime now) {
        return profile.certificates().stream()
                .filter(certificate -> isUp() && certificate.isExpiring(now))
                .toList();
    }
}
