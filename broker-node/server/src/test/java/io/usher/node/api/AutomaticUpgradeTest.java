package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status.Code;
import io.usher.core.command.CreatePool;
import io.usher.core.command.FoundSite;
import io.usher.core.command.GrantRole;
import io.usher.core.command.RegisterGateway;
import io.usher.core.command.RegisterHost;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.core.model.host.HostCapabilities;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.node.api.membership.AutomaticUpgrade;
import io.usher.node.api.membership.PrimaryCalls;
import io.usher.node.api.membership.SiteUpgrade;
import io.usher.node.api.membership.SupportedLevels;
import io.usher.node.api.membership.UnfinishedUpgrade;
import io.usher.node.condition.Condition;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.telemetry.BuildVersion;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.ListPoolsRequest;
import io.usher.proto.v1.SaveBackupRequest;
import io.usher.proto.v1.UpgradeSiteRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a site is raised without an administrator, and what it serves until then. */
class AutomaticUpgradeTest {

    private static final BrokerId B2 = new BrokerId("b2");
    private static final FeatureLevel OLD = new FeatureLevel(3);
    private static final String PRESENT = BuildVersion.text();

    private final ApiFixture api = new ApiFixture();
    private final AtomicLong nanos = new AtomicLong();
    private final List<FeatureLevel> backups = new ArrayList<>();
    private Runnable duringBackup = () -> {};

    private final AutomaticUpgrade upgrade = new AutomaticUpgrade(
            api.calls,
            api.broker,
            api.control::leading,
            new SiteUpgrade(
                    PrimaryCalls.hereOnly(api.control),
                    new SupportedLevels(new BrokerId("b1"), PRESENT, api.control),
                    this::backUp),
            nanos::get);

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void belowTheFloorBackupsAreServedButNoOrdinaryCalls() {
        found(OLD);

        Errors read = Errors.of(() -> api.pools().listPools(ListPoolsRequest.getDefaultInstance()));
        Errors write = Errors.of(this::createPool);

        assertThat(List.of(read.code(), write.code())).containsOnly(Code.UNAVAILABLE);
        assertThat(write.message()).contains("raise the site from feature level 3 to 6");
        assertThat(api.backups().saveBackup(SaveBackupRequest.getDefaultInstance()))
                .toIterable()
                .isNotEmpty();

        assertThat(afterTick()).isEqualTo(FeatureLevel.FLOOR);
        createPool();
    }

    @Test
    void aSecondaryRaisesTheSiteToTheFloorAndOnlyThePrimaryFurther() {
        found(OLD);
        api.control.leads = false;

        assertThat(afterTick()).isEqualTo(FeatureLevel.FLOOR);
        assertThat(afterTick()).isEqualTo(FeatureLevel.FLOOR);

        api.control.leads = true;
        assertThat(afterTick()).isEqualTo(FeatureLevel.highest());
        afterTick();
        assertThat(backups).containsExactly(OLD, FeatureLevel.FLOOR);
    }

    @Test
    void aBrokerThatDoesNotSupportTheFloorIsNamed() {
        found(OLD);
        api.control.supported.put(B2, 5);

        assertThat(afterTick()).isEqualTo(OLD);
        assertThat(Condition.texts(upgrade.conditions()))
                .singleElement()
                .asString()
                .contains("b2 (version", "level 5)", "install 1.0.0 on all brokers first");
        assertThat(backups).isEmpty();

        api.control.supported.put(B2, 6);
        assertThat(afterTick()).isEqualTo(FeatureLevel.FLOOR);
        assertThat(afterTick()).isEqualTo(FeatureLevel.FLOOR);
        assertThat(upgrade.conditions()).isEmpty();
    }

    @Test
    void waitsForConnectedGatewaysAndAgentsAndNamesThem() {
        found(FeatureLevel.FLOOR);
        register("h1", "1.0.0");
        register("h2", PRESENT);
        register("gone", "1.0.0");
        api.lose("gone");
        report("g1", "1.0.0-SNAPSHOT", false);
        report("stopped", "1.0.0", true);

        assertThat(afterTick()).isEqualTo(FeatureLevel.FLOOR);
        assertThat(warnings()).anyMatch(text -> text.contains(" gateway g1, host h1; install it there"));

        register("h1", PRESENT);
        assertThat(afterTick()).isEqualTo(FeatureLevel.FLOOR);

        report("g1", PRESENT, false);
        assertThat(afterTick()).isEqualTo(FeatureLevel.highest());
        assertThat(warnings()).isEmpty();
    }

    @Test
    void anAdministratorNeedNotWaitForThem() {
        found(FeatureLevel.FLOOR);
        register("h1", "1.0.0");

        api.site().upgradeSite(UpgradeSiteRequest.getDefaultInstance());

        assertThat(api.broker.siteLevel()).contains(FeatureLevel.highest());
    }

    @Test
    void nothingIsRaisedWithoutABackup() {
        found(FeatureLevel.FLOOR);
        duringBackup = () -> {
            throw new UncheckedIOException(new IOException("No space left on device"));
        };

        assertThat(afterTick()).isEqualTo(FeatureLevel.FLOOR);
        assertThat(Condition.texts(upgrade.conditions()))
                .singleElement()
                .asString()
                .contains("No space left");

        duringBackup = () -> {};
        assertThat(afterTick()).as("each attempt copies the state").isEqualTo(FeatureLevel.FLOOR);
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(afterTick()).isEqualTo(FeatureLevel.highest());
        assertThat(upgrade.conditions()).isEmpty();
    }

    @Test
    void waitsForAnAdministratorWhoIsNoMachine() {
        found(FeatureLevel.FLOOR);
        register("h1", PRESENT);
        api.broker.apply(new GrantRole(new IdentityPattern("cn:h1"), Role.ADMIN));

        assertThat(afterTick()).isEqualTo(FeatureLevel.FLOOR);
        assertThat(Condition.texts(upgrade.conditions()))
                .singleElement()
                .asString()
                .contains("role grant admin");
        assertThat(backups).isEmpty();

        api.broker.apply(new GrantRole(new IdentityPattern("cn:anna"), Role.ADMIN));
        assertThat(afterTick()).isEqualTo(FeatureLevel.highest());
    }

    @Test
    void aBrokerThatIsRolledBackDuringTheBackupKeepsTheLevel() {
        found(FeatureLevel.FLOOR);
        duringBackup = () -> api.control.supported.put(B2, 6);

        assertThat(afterTick()).isEqualTo(FeatureLevel.FLOOR);
        assertThat(backups).hasSize(1);
    }

    private void found(FeatureLevel level) {
        api.broker.apply(new FoundSite(new SiteId("test"), "", SiteSettings.DEFAULTS, level));
        api.broker.apply(new CreatePool(new PoolId("office"), "", PoolSettings.DEFAULTS));
    }

    private FeatureLevel afterTick() {
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        upgrade.tick();
        return api.broker.siteLevel().orElseThrow();
    }

    private CompletionStage<Path> backUp() {
        return CompletableFuture.supplyAsync(
                () -> {
                    duringBackup.run();
                    backups.add(api.broker.siteLevel().orElseThrow());
                    return Path.of("level.backup");
                },
                Runnable::run);
    }

    private void createPool() {
        api.pools().createPool(CreatePoolRequest.newBuilder().setPoolId("lab").build());
    }

    private void register(String host, String version) {
        var capabilities = new HostCapabilities(false, false, Optional.empty(), Optional.of(version), true, false);
        api.broker.apply(new RegisterHost(
                new HostId(host),
                new PoolId("office"),
                version,
                host + ":3389",
                HostSettings.DEFAULTS,
                0,
                capabilities));
    }

    private void report(String gateway, String version, boolean isStopping) {
        api.broker.apply(new RegisterGateway(
                new GatewayId(gateway), new GatewayProfile(version, "", List.of(), List.of()), isStopping));
    }

    private List<String> warnings() {
        UnfinishedUpgrade found = api.broker
                .read(Freshness.STALE, Deadline.after(Duration.ofSeconds(5)), UnfinishedUpgrade::of)
                .toCompletableFuture()
                .join()
                .value();
        return Condition.texts(found.conditions(List.of()));
    }
}
