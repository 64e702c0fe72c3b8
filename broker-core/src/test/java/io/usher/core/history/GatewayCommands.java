package io.usher.core.history;

import io.usher.core.command.AdoptDomain;
import io.usher.core.command.Command;
import io.usher.core.command.MarkGatewayDown;
import io.usher.core.command.RegisterGateway;
import io.usher.core.command.RemoveGateway;
import io.usher.core.command.SetSharedAddress;
import io.usher.core.command.UpdateBranding;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.model.broker.Branding;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.SiteDomain;
import java.util.List;
import java.util.Optional;

/** Gateways that come and go, and their branding and configuration. */
final class GatewayCommands {

    private GatewayCommands() {}

    static Command next(Chance chance) {
        GatewayId id = new GatewayId("gw" + chance.between(1, 2));
        return switch (chance.between(1, 8)) {
            case 1 -> new MarkGatewayDown(id);
            case 2 -> new RemoveGateway(id);
            case 3 ->
                new UpdateBranding(
                        Optional.empty(), new Branding(chance.oneOf(List.of("", "Example")), "", "", "", ""));
            case 4 ->
                new SetSharedAddress(chance.oneOf(List.of("", "10.0.0.100")), chance.between(0, 2), chance.percent(30));
            case 5 ->
                new UpdateSiteConfig(
                        Optional.empty(),
                        List.of(new ConfigEntry("mail.from", List.of("x"), chance.oneOf(List.of("", "k1")))),
                        chance.between(0, 9),
                        chance.oneOf(List.of(List.of(), List.of(SignInMethod.DIRECTORY))));
            case 6 ->
                new AdoptDomain(new SiteDomain(
                        chance.oneOf(List.of("corp.example", "other")), chance.oneOf(List.of("", "acme"))));
            default -> new RegisterGateway(id, new GatewayProfile("1.0", "", List.of(), List.of()), chance.percent(30));
        };
    }
}
