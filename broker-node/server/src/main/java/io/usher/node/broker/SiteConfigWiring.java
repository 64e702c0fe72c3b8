package io.usher.node.broker;

import io.usher.node.api.call.Calls;
import io.usher.node.api.gateway.GatewayConfigGrpc;
import io.usher.node.api.gateway.GatewayTests;
import io.usher.node.api.siteconfig.ConfigHooks;
import io.usher.node.api.siteconfig.SiteConfigGrpc;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.peer.PeerChannels;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.raft.Replication;
import io.usher.node.siteconfig.section.HttpProxySection;
import io.usher.node.siteconfig.section.SiteSections;
import io.usher.node.web.OutboundProxy;
import java.time.Duration;

/** Connects the site's configuration with a broker's state and site keys. */
final class SiteConfigWiring {

    private SiteConfigWiring() {}

    static ConfigStore store(
            ServerConfig config, Replication replication, PeerChannels channels, BrokerThreads threads) {
        SiteKeyFiles files = new SiteKeyFiles(config.storage().directory());
        return new ConfigStore(replication, SiteKeyKeeper.keys(files, config, replication, channels, threads.disk()));
    }

    /** Also works without a primary, when notifications matter most. */
    static OutboundProxy proxy(Replication replication) {
        return new OutboundProxy(() -> replication
                .read(
                        Freshness.STALE,
                        Deadline.after(Duration.ofSeconds(1)),
                        view -> ConfigStore.withoutSecrets(view, new HttpProxySection()))
                .thenApply(found -> found.value()));
    }

    static GatewayConfigGrpc forGateways(
            Calls calls, BrokerServices.Foundation parts, BrokerThreads threads, GatewayTests tests) {
        ConfigStore store = store(parts.config(), parts.replication(), parts.channels(), threads);
        return new GatewayConfigGrpc(calls, store, tests);
    }

    static SiteConfigGrpc service(
            Calls calls, BrokerServices.Foundation parts, BrokerThreads threads, ConfigHooks hooks) {
        ConfigStore store = store(parts.config(), parts.replication(), parts.channels(), threads);
        return new SiteConfigGrpc(calls, SiteSections.CATALOG, store, hooks);
    }
}
