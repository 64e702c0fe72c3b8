package io.usher.node.api.gateway;

import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.mapping.Names;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.configstore.ConfiguredMethods;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.DirectorySection;
import io.usher.node.siteconfig.section.HostAccountsSection;
import io.usher.node.siteconfig.section.OidcSection;
import io.usher.proto.v1.SiteConfigMachine;
import io.usher.proto.v1.SiteConfigMachine.State;
import java.util.List;

/** Finds out from their reports which gateways follow which sections of the site's configuration. */
final class GatewaySections {
    private GatewaySections() {}

    /** Returns the running gateways that take a section from the site. */
    static List<String> followers(BrokerView view, ConfigSection section) {
        return view.gateways().all().stream()
                .filter(Gateway::isUp)
                .filter(gateway -> gateway.profile().sections().stream()
                        .anyMatch(status -> status.section().equals(section.id()) && !status.overridden()))
                .map(gateway -> Names.of(gateway.id()))
                .toList();
    }

    /** Returns the gateways that override a section, and the running ones that cannot apply one. */
    static List<SiteConfigMachine> exceptions(BrokerView view) {
        return view.gateways().all().stream()
                .flatMap(gateway -> gateway.profile().sections().stream()
                        .filter(status -> status.overridden()
                                || (gateway.isUp() && !status.problem().isEmpty()))
                        .map(status -> SiteConfigMachine.newBuilder()
                                .setMachine(Names.of(gateway.id()))
                                .setSection(status.section())
                                .setState(status.overridden() ? State.STATE_OVERRIDDEN : State.STATE_FAILED)
                                .setDetail(status.overridden() ? "gateway.yaml" : status.problem())
                                .build()))
                .toList();
    }

    /**
     * Returns the configuration that a gateway gets. Removing the methods from its file must not turn host accounts on,
     * although they may be right for the site's other gateways.
     */
    static SiteConfig configFor(BrokerView view, GatewayId id) {
        SiteConfig config = view.config();
        String key = HostAccountsSection.ENABLED.name();
        return config.find(key).isEmpty()
                        && view.gateways()
                                .find(id)
                                .filter(Gateway::hasHadOwnSignIn)
                                .isPresent()
                ? config.withFirstOf(key, List.of("false"), config.changed())
                : config;
    }

    /** Whether a portal has no sign-in method only because its file had some before. */
    static boolean hasLostSignIn(BrokerView view, Gateway gateway) {
        return !gateway.hasOwnSignIn()
                && !gateway.profile().portalAddress().isEmpty()
                && !lacksSignIn(view)
                && new ConfiguredMethods(configFor(view, gateway.id()))
                        .enabled()
                        .isEmpty();
    }

    static boolean isSet(SiteConfig config, ConfigSection section) {
        return section.keys().stream().anyMatch(key -> config.find(key.name()).isPresent());
    }

    /** Whether the site has turned off every way for users to sign in. */
    static boolean lacksSignIn(BrokerView view) {
        ConfigValues hosts = ConfigStore.withoutSecrets(view, new HostAccountsSection());
        return !hosts.find(HostAccountsSection.ENABLED).orElse(true)
                && !isSet(view.config(), new DirectorySection())
                && !isSet(view.config(), new OidcSection());
    }
}
