package io.usher.node.api;

import io.usher.node.api.call.Calls;
import io.usher.node.api.siteconfig.ConfigHooks;
import io.usher.node.api.siteconfig.SiteConfigGrpc;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.factor.FactorKeyFiles;
import io.usher.node.factor.FactorKeys;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.siteconfig.section.SiteSections;
import java.nio.file.Path;
import java.util.List;

/** The site's configuration for a broker in memory. */
public final class SampleConfig {

    private SampleConfig() {}

    /** A store whose site keys are in a folder. */
    public static ConfigStore store(ReplicatedBroker broker, Path folder) {
        return new ConfigStore(broker, new FactorKeys(new FactorKeyFiles(folder), List::of, Runnable::run));
    }

    /** The service with the product's sections, without tests. */
    public static SiteConfigGrpc service(Calls calls, ReplicatedBroker broker) {
        return new SiteConfigGrpc(
                calls, SiteSections.CATALOG, store(broker, Path.of("target", "site-keys")), new ConfigHooks());
    }
}
