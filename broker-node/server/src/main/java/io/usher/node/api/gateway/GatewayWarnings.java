package io.usher.node.api.gateway;

import io.usher.core.model.LogTime;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.GatewayCertificate;
import io.usher.core.model.gateway.GatewayState;
import io.usher.core.state.BrokerView;
import io.usher.node.api.mapping.Names;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Finds the problems of gateways that need an operator. */
public final class GatewayWarnings {

    private static final String ADD_METHOD =
            "set a directory or an identity provider, or run 'usher site config set sign-in.host-accounts=true'";

    private GatewayWarnings() {}

    public static List<Condition> of(BrokerView view) {
        List<Condition> found = new ArrayList<>();
        for (Gateway gateway : view.gateways().all()) {
            String name = Names.of(gateway.id());
            if (!gateway.isUp()) {
                String problem =
                        gateway.state() == GatewayState.STOPPED ? " was stopped at " : " has not reported since ";
                found.add(ConditionType.GATEWAY_DOWN.of(
                        name,
                        new Problem(
                                "gateway " + gateway.id() + problem + second(gateway.since()),
                                "start it, or remove it with 'usher gateway remove " + gateway.id() + "'")));
            }
            for (GatewayCertificate certificate : gateway.expiringCertificates(view.now())) {
                found.add(ConditionType.CERTIFICATE.of(name, expiry(gateway, certificate, view.now())));
            }
            gateway.profile().sections().stream()
                    .filter(status -> gateway.isUp() && !status.problem().isEmpty())
                    .map(status -> new Problem(
                            "gateway " + gateway.id() + " cannot apply the site's " + status.section() + " settings: "
                                    + status.problem(),
                            ""))
                    .forEach(text -> found.add(ConditionType.SETTINGS_NOT_APPLIED.of(name, text)));
            if (GatewaySections.hasLostSignIn(view, gateway)) {
                found.add(ConditionType.NO_SIGN_IN_METHOD.of(
                        name,
                        new Problem(
                                "gateway " + gateway.id() + " has no sign-in method, since its file no longer sets one",
                                ADD_METHOD)));
            }
        }
        if (GatewaySections.lacksSignIn(view)) {
            found.add(ConditionType.NO_SIGN_IN_METHOD.of(new Problem("no sign-in method is enabled", ADD_METHOD)));
        }
        found.addAll(SharedAddressStatus.of(view).conditions());
        return found;
    }

    private static Problem expiry(Gateway gateway, GatewayCertificate certificate, LogTime now) {
        String kind = switch (certificate.use()) {
            case CLIENT -> "client";
            case PORTAL -> "portal";
            case INSTALLED -> "installed";
            case ACME -> "ACME";
        };
        String advice = switch (certificate.use()) {
            case CLIENT, PORTAL -> "replace it, or if Usher renews it, see the gateway's log";
            case INSTALLED ->
                "replace it with 'usher gateway install-certificate', or the site's with 'usher site"
                        + " install-certificate'";
            case ACME -> "see the gateway's log for why it is not renewed";
        };
        return new Problem(
                "the " + kind + " certificate of gateway " + gateway.id()
                        + (certificate.notAfter().isAfter(now) ? " expires at " : " expired at ")
                        + second(certificate.notAfter()),
                advice);
    }

    private static Instant second(LogTime time) {
        return Instant.ofEpochMilli(time.epochMillis()).truncatedTo(ChronoUnit.SECONDS);
    }
}
