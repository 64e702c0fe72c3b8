package io.usher.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.it.cluster.ClusterBuilder;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.it.plant.Plant;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A short campaign finds nothing in this build, and finds the bugs that only a power cut shows. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@Stories
class CampaignIT {
    /** Its faults are short, some overlap, and it rolls back a secondary under a primary that stays. */
    private static final long SEED = 66718;

    private final Workspace site;

    CampaignIT(Workspace site) {
        this.site = site;
    }

    @BeforeEach
    void needsDisksAndClocks() {
        assumeTrue(
                ClusterBuilder.canHaveFailingDisks(site.folder()),
                "unsupported here: needs root, loop devices and ext4");
        assumeTrue(ClusterBuilder.canHaveClocks(), "faketime is not installed");
    }

    @Test
    void keepsEveryGuaranteeUnderEveryFault() {
        Round.Verdict verdict = play(Round.brokers(), Campaign.plan(SEED).subList(0, Fault.values().length));

        assertThat(verdict.violations()).isEmpty();
        assertThat(verdict.faults()).contains(Fault.values());
        assertThat(verdict.coverage().answered("AssignSession")).isGreaterThan(Fault.values().length);
    }

    @Test
    void findsAMissingFsync() {
        // Alone, since a broker that happened to keep its writes would repair the others.
        ClusterBuilder broker = Round.brokers().withBrokers(1).withJvmOptions(Plant.MISSING_FSYNC.jvmOption());

        Round.Verdict verdict = play(broker, only(Fault.BLACKOUT));

        assertThat(verdict.violations()).anyMatch(found -> found.rule().equals("acknowledged and not in the log"));
    }

    @Test
    void findsAForgottenVote() {
        ClusterBuilder brokers = Round.brokers().withJvmOptions(Plant.FORGOTTEN_VOTE.jvmOption());

        Round.Verdict verdict = play(brokers, only(Fault.RIVAL_CANDIDATES));

        assertThat(verdict.violations()).anyMatch(found -> found.rule().equals(RivalCandidates.VOTED_TWICE));
    }

    private Round.Verdict play(ClusterBuilder brokers, List<Step> steps) {
        return new Round(site.folder(), SEED, Round.Load.LIGHT, System.out::println).play(brokers, steps.iterator());
    }

    private static List<Step> only(Fault fault) {
        return List.of(new Step(fault, 0, 0, Duration.ZERO, Optional.empty()));
    }
}
