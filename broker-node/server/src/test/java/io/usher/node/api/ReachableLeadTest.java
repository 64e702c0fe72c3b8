package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.RecordLead;
import io.usher.core.command.RegisterBroker;
import io.usher.core.command.UpdateBroker;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerSettings;
import io.usher.node.primary.PreferredLead;
import io.usher.node.primary.Reachability;
import io.usher.node.primary.ReachableLead;
import io.usher.node.primary.SlowPrimary;
import io.usher.node.replication.Peer;
import io.usher.proto.v1.Broker;
import io.usher.proto.v1.ListBrokersRequest;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What b1, the primary of b1, b2 and b3, does about blocked peer ports. */
class ReachableLeadTest {

    private final ApiFixture api = new ApiFixture();

    /** Such as "b2>b1". */
    private final Set<String> blocked = new HashSet<>();

    private final Reachability reachability = new Reachability(api.control, this::reaches);
    private final ReachableLead lead = new ReachableLead(api.broker, api.control, reachability);

    @BeforeEach
    void register() {
        api.furnish();
        for (String id : List.of("b1", "b2", "b3")) {
            api.broker.apply(new RegisterBroker(new BrokerId(id), id + ":7400", "", "1"));
        }
        api.broker.apply(new RecordLead(new BrokerId("b1"), 7));
    }

    @AfterEach
    void close() {
        api.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "nobody reaches the primary,             b2>b1 b3>b1,                         b2",
        "nor the first in line,                  b2>b1 b3>b1 b1>b2 b3>b2,             b3",
        "one secondary reaches nobody,           b2>b1 b2>b3,                         b1",
        "nobody reaches one secondary,           b1>b2 b3>b2,                         b1",
        "the primary reaches nobody,             b1>b2 b1>b3,                         b1",
        "the port is blocked on every machine,   b2>b1 b3>b1 b1>b2 b3>b2 b1>b3 b2>b3, b1"
    })
    void handsOverOnlyWhereThatHelps(String story, String paths, String primary) {
        blocked.addAll(List.of(paths.split(" ", -1)));

        tick(10);

        assertThat(primary()).as(story).isEqualTo("brokers/" + primary);
    }

    @Test
    void shortInterruptionsChangeNothing() {
        for (int i = 0; i < 5; i++) {
            blocked.addAll(List.of("b2>b1", "b3>b1"));
            tick(2);
            blocked.clear();
            tick(1);
        }

        assertThat(primary()).isEqualTo("brokers/b1");
    }

    @Test
    void aDeadBrokerDoesNotTakeOver() {
        api.control.silent.add(new BrokerId("b2"));
        blocked.add("b3>b1");

        tick(3);

        assertThat(primary()).isEqualTo("brokers/b3");
    }

    @Test
    void aPreferredBrokerGetsTheLeadOnlyWhenItCanBeReached() {
        api.broker.apply(new UpdateBroker(new BrokerId("b3"), Optional.empty(), new BrokerSettings("", false, 50)));
        PreferredLead preferred = preferredWithReady("b3");
        blocked.addAll(List.of("b1>b3", "b2>b3"));

        preferred.tick();
        assertThat(primary()).isEqualTo("brokers/b1");

        blocked.clear();
        preferred.tick();
        assertThat(primary()).isEqualTo("brokers/b3");
    }

    @Test
    void aPreferredBrokerGetsTheLeadOnlyWhenItHasAppliedItsLog() {
        api.broker.apply(new UpdateBroker(new BrokerId("b3"), Optional.empty(), new BrokerSettings("", false, 50)));

        preferredWithReady("b2").tick();
        assertThat(primary()).isEqualTo("brokers/b1");

        preferredWithReady("b3").tick();
        assertThat(primary()).isEqualTo("brokers/b3");
    }

    @Test
    void aPrimaryResignsToAReadyBrokerUnlessTheMajorityEndsWithIt() {
        api.control.silent.add(new BrokerId("b2"));
        preferredWithReady("b3").resign();
        assertThat(primary()).isEqualTo("brokers/b1");

        api.control.silent.clear();
        preferredWithReady("b3").resign();
        assertThat(primary()).isEqualTo("brokers/b3");
    }

    @Test
    void aPrimaryWithASlowDiskHandsOverToABrokerWithAFastOne() {
        slowWithReady("b3", false).tick();
        slowWithReady("nobody", true).tick();
        assertThat(primary()).isEqualTo("brokers/b1");

        slowWithReady("b3", true).tick();
        assertThat(primary()).isEqualTo("brokers/b3");
    }

    private SlowPrimary slowWithReady(String ready, boolean isSlow) {
        return new SlowPrimary(
                api.broker,
                api.control,
                reachability,
                peer -> CompletableFuture.completedFuture(peer.id().value().equals(ready)),
                () -> isSlow);
    }

    private PreferredLead preferredWithReady(String ready) {
        return new PreferredLead(
                api.broker,
                api.control,
                reachability,
                peer -> CompletableFuture.completedFuture(peer.id().value().equals(ready)),
                () -> 0);
    }

    private CompletionStage<Boolean> reaches(Peer from, Peer to) {
        return blocked.contains("b1>" + from.id())
                ? CompletableFuture.failedFuture(new IOException("no answer"))
                : CompletableFuture.completedFuture(!blocked.contains(from.id() + ">" + to.id()));
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            lead.tick();
        }
    }

    private String primary() {
        return api.brokers().listBrokers(ListBrokersRequest.getDefaultInstance()).getBrokersList().stream()
                .filter(Broker::hasLead)
                .map(Broker::getName)
                .findFirst()
                .orElseThrow();
    }
}
