package io.usher.node.power.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.Hashing;
import io.usher.core.command.Answer;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.CreatePool;
import io.usher.core.command.EnrollClone;
import io.usher.core.command.RegisterBroker;
import io.usher.core.command.ReviewPower;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.DedicationPolicy;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.power.Presence;
import io.usher.core.state.State;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.PowerDriver;
import io.usher.node.power.clone.CloneDriver;
import io.usher.node.power.clone.CloneOrder;
import io.usher.node.power.clone.Mark;
import io.usher.node.power.reconcile.PowerReconciler.Driver;
import io.usher.node.primary.SiteFixture;
import io.usher.node.replication.LocalTerm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real core and reconciler with a hypervisor that fails or lies. Time passes only when a test says so. */
class CloneWorkTest {
    private static final HostId HOST = new HostId("lab-001");

    private final SiteFixture site = new SiteFixture();
    private final FakeHypervisor kvm = new FakeHypervisor();
    private CloneSeeds seeds;
    private PowerReconciler power;

    @BeforeEach
    void orderAClone(@TempDir Path folder) throws IOException {
        TlsDirectory tls = new TlsDirectory(folder);
        SiteAuthority.found(tls, "test", "b1", List.of("localhost"), Instant.now());
        seeds = new CloneSeeds(new SiteId("test"), Optional.of(tls));
        power = newPrimary();
        site.broker.apply(new RegisterBroker(new BrokerId("b1"), "b1.example:7400", "key", "1"));
        PowerPolicy policy = PowerPolicy.DEFAULTS.withTemplate(Optional.of(new Machine("kvm:image")), 1);
        site.broker.apply(new CreatePool(new PoolId("lab"), "", PoolSettings.DEFAULTS.with(policy)));
        site.broker.apply(new ReviewPower(List.of()));
        site.broker.apply(new ReviewPower(List.of()));
    }

    @AfterEach
    void endCalls() {
        power.end();
    }

    private PowerReconciler newPrimary() {
        Driver driver = new Driver(kvm, Optional.of(kvm), Duration.ofSeconds(30), 2);
        return new PowerReconciler(new LocalTerm(site.broker), site.broker, site.clock(), Map.of("kvm", driver), seeds);
    }

    private void steps(int count) {
        for (int step = 0; step < count; step++) {
            site.elapse(PowerJob.POLL);
            power.tick();
            await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2)).until(power::isIdle);
        }
    }

    private HostPower state() {
        return site.host(HOST.value()).power().orElseThrow();
    }

    private void reset() {
        assertThat(site.broker
                        .apply(new ControlHostPower(HOST, PowerAction.RESET))
                        .reply())
                .isInstanceOf(Answer.class);
    }

    @Test
    void theNextPrimaryCompletesTheSameMachineWhoseTokenStillWorks() {
        kvm.isCopying = true;
        steps(2);
        power.end();
        power = newPrimary();
        kvm.isCopying = false;
        steps(2);

        assertThat(kvm.marks).hasSize(1);
        assertThat(kvm.started).containsExactlyElementsOf(kvm.marks.keySet());
        assertThat(kvm.seeds).hasSize(2);
        JoinTokenText first = JoinTokenText.parse(kvm.seeds.iterator().next().substring("lab-001 ".length()));
        String hash = Hashing.sha256().hashBytes(first.secret().toByteArray()).toString();
        assertThat(site.broker
                        .apply(new EnrollClone(HOST, hash, "c".repeat(64)))
                        .reply())
                .isInstanceOf(Answer.class);
    }

    @Test
    void aSuccessWithoutAnEffectIsAFailure() {
        kvm.lies = true;
        steps(PowerJob.MAX_ERRORS);
        assertThat(state().failure().orElseThrow().reason()).contains("does not exist");
        assertThat(kvm.started).isEmpty();
    }

    @Test
    void aMachineThatOutlivesItsDeletionStaysOnRecord() {
        steps(2);
        kvm.lies = true;
        reset();
        steps(PowerJob.MAX_ERRORS);

        assertThat(state().failure().orElseThrow().reason()).contains("still exists");
        assertThat(state().cloned()).isPresent();
    }

    @Test
    void aDeletionWaitsForABackupButNotForever() {
        steps(2);
        kvm.isBackedUp = true;
        reset();
        for (int i = 0; i <= PowerJob.MAX_ERRORS; i++) {
            site.elapse(PowerJob.SHUTDOWN_LIMIT);
            steps(1);
        }
        assertThat(state().state()).isEqualTo(PowerState.DELETING);

        site.elapse(PowerJob.BUSY_LIMIT);
        steps(1);
        assertThat(state().failure().orElseThrow().reason()).isEqualTo("backup");
    }

    @Test
    void anUnreachableHypervisorLeavesNothingToDelete() {
        kvm.isDown = true;
        steps(PowerJob.MAX_ERRORS);
        assertThat(state().hasFailed(PowerAction.CREATE)).isTrue();

        site.broker.apply(new ReviewPower(List.of()));
        assertThat(state().state()).isEqualTo(PowerState.ABSENT);
    }

    @Test
    void aMachineThatHasGotTheIdIsNeitherStartedNorDeleted() {
        steps(1);
        kvm.marks.replaceAll((id, mark) -> "");
        steps(PowerJob.MAX_ERRORS);
        assertThat(state().failure().orElseThrow().reason()).isEqualTo(PowerFailure.GONE);

        reset();
        steps(1);

        assertThat(state().state()).isEqualTo(PowerState.ABSENT);
        assertThat(kvm.marks).hasSize(1);
        assertThat(kvm.started).isEmpty();
    }

    @Test
    void aForgottenDesktopGetsItsHostBeforeANewCloneDoes() {
        String uuid = new UUID(0, 1).toString();
        kvm.marks.put("annas", new Mark("test", "own-001", uuid).text());
        kvm.marks.put("foreign", new Mark("other", "own-002", uuid).text());
        kvm.marks.put("damaged", new Mark("test", "own-002", "x").text());
        PoolSettings shared =
                PoolSettings.DEFAULTS.with(PowerPolicy.DEFAULTS.withTemplate(Optional.of(new Machine("kvm:image")), 2));
        PoolSettings dedicated = new PoolSettings(
                shared.method(),
                shared.counters(),
                shared.sessions(),
                shared.hosts(),
                shared.ticketLifetime(),
                0,
                shared.autoscale(),
                new DedicationPolicy(DedicationMode.USER, Optional.empty()),
                List.of(),
                shared.power(),
                false);
        site.broker.apply(new CreatePool(new PoolId("own"), "", dedicated));
        site.broker.apply(new ReviewPower(List.of()));
        site.broker.apply(new ReviewPower(List.of()));
        assertThat(site.host("own-001").powerState()).isEqualTo(PowerState.CREATING);

        steps(1);

        assertThat(site.host("own-001").machine()).hasValue(new Machine("kvm:annas"));
        assertThat(site.host("own-002").machine()).isEmpty();
        assertThat(kvm.seeds).isEmpty();
    }

    @Test
    void aSeedNamesOnlyAsManyBrokersAsFitIntoASerialNumber() throws DriverException {
        List<String> brokers = Collections.nCopies(5, "broker.of.a.school.with.a.rather.long.domain.example:7400");

        String seed = seeds.create(HOST, brokers).text();

        assertThat(seed).hasSizeLessThanOrEqualTo(CloneOrder.MAX_SEED);
        assertThat(JoinTokenText.parse(seed.substring("lab-001 ".length())).brokers())
                .hasSize(2);
    }

    private static final class FakeHypervisor implements PowerDriver, CloneDriver {
        final Map<String, String> marks = new ConcurrentHashMap<>();
        final Set<String> seeds = new CopyOnWriteArraySet<>();
        final Set<String> started = new CopyOnWriteArraySet<>();
        volatile boolean isCopying;
        volatile boolean lies;
        volatile boolean isDown;
        volatile boolean isBackedUp;

        @Override
        public Presence inspect(DriverCall call, Mark mark) throws DriverException {
            if (isDown) {
                throw new DriverException("no route");
            }
            String found = marks.get(call.machine());
            return found == null ? Presence.ABSENT : found.equals(mark.text()) ? Presence.OURS : Presence.FOREIGN;
        }

        @Override
        public boolean create(DriverCall call, CloneOrder order) {
            if (!lies) {
                marks.putIfAbsent(call.machine(), order.mark().text());
            }
            seeds.add(order.seed());
            return !isCopying;
        }

        @Override
        public void delete(DriverCall call, Mark mark) throws DriverException {
            if (isBackedUp) {
                throw DriverException.busy("backup");
            }
            if (!lies) {
                marks.remove(call.machine());
            }
        }

        @Override
        public void start(DriverCall call) {
            started.add(call.machine());
        }

        @Override
        public State state(DriverCall call) {
            return started.contains(call.machine()) ? State.ON : State.OFF;
        }

        @Override
        public void stop(DriverCall call) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void reset(DriverCall call) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Map<String, String> list(DriverCall call, Set<String> known) {
            return Map.copyOf(marks);
        }

        @Override
        public List<String> check(DriverCall call, boolean full) {
            throw new UnsupportedOperationException();
        }
    }
}
