package io.usher.node.api;

import io.usher.node.api.call.Calls;
import io.usher.node.api.gateway.GatewayConfigGrpc;
import io.usher.node.api.gateway.GatewayTests;
import io.usher.node.api.siteconfig.ConfigHooks;
import io.usher.node.api.siteconfig.SiteConfigGrpc;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.factor.SiteKeys;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.DirectorySection;
import io.usher.node.siteconfig.section.SiteSections;
import io.usher.proto.v1.SiteConfigMachine;
import io.usher.proto.v1.SiteConfigTestResult;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The site's configuration for a broker in memory. */
public final class SampleConfig {
    /** The password that the directory accepts. */
    public static final String PASSWORD = "correct horse";

    static final Path KEYS = Path.of("target", "site-keys");

    private SampleConfig() {}

    /** A store whose site keys are in a folder. */
    public static ConfigStore store(ReplicatedBroker broker, Path folder) {
        return new ConfigStore(broker, new SiteKeys(new SiteKeyFiles(folder), List::of, Runnable::run));
    }

    /** The service with the product's sections. Gateway gw1 tests the directory, and gw2 overrides the domain. */
    public static SiteConfigGrpc service(Calls calls, ReplicatedBroker broker) {
        ConfigHooks hooks = new ConfigHooks();
        hooks.addTest(
                "sign-in.directory",
                (call, values, user) -> CompletableFuture.completedFuture(List.of(testDirectory(values, user))));
        hooks.addMachines(call -> CompletableFuture.completedFuture(List.of(SiteConfigMachine.newBuilder()
                .setMachine("gateways/gw2")
                .setSection("windows")
                .setState(SiteConfigMachine.State.STATE_OVERRIDDEN)
                .build())));
        return new SiteConfigGrpc(calls, SiteSections.CATALOG, store(broker, KEYS), hooks);
    }

    private static SiteConfigTestResult testDirectory(ConfigValues values, String user) {
        SiteConfigTestResult.Builder result = SiteConfigTestResult.newBuilder().setMachine("gateways/gw1");
        result.addStepsBuilder()
                .setTitle("Connect to " + values.get(DirectorySection.SERVERS).get(0));
        SiteConfigTestResult.Step.Builder bind = result.addStepsBuilder().setTitle("Bind");
        if (!values.find(DirectorySection.PASSWORD).orElse(PASSWORD).equals(PASSWORD)) {
            bind.setFailed(true).setDetail("wrong password");
        } else if (!user.isEmpty()) {
            result.setUser(user).addGroups("staff").addGroups("sales");
        }
        return result.build();
    }

    /** The service from which gateways read the same configuration. */
    public static GatewayConfigGrpc forGateways(Calls calls, ReplicatedBroker broker, GatewayTests tests) {
        return new GatewayConfigGrpc(calls, store(broker, KEYS), tests);
    }
}
