package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.broker.FoundedSite.Start;
import io.usher.node.broker.config.PeerBroker;
import io.usher.node.testing.Seeds;
import io.usher.proto.v1.BrokerStatus.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real brokers that are told different things about their site, or come with old disks: only one group of them ever
 * acknowledges anything, and nobody with another log is shown as a follower.
 *
 * <p>{@code -Dusher.sites=N} founds more sites by chance, {@code -Dusher.seed=N} one again.
 */
class OneSiteTest {

    private static final int SITES = Integer.getInteger("usher.sites", 1);
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final List<String> IDS = List.of("b1", "b2", "b3");

    @TempDir
    private Path folder;

    @Test
    void theOthersOfOneThatIsToldItIsAloneRefuseWithBothLists() throws Exception {
        try (FoundedSite site = new FoundedSite(folder)) {
            Start first = site.start("b1", site.all("b1", "b2", "b3"), true);
            Start second = site.start("b2", site.all("b1", "b2", "b3"), true);
            site.start("b3", site.all("b3"), true);

            for (Start start : List.of(first, second)) {
                assertThat(start.refusal()).contains("[b3]", "[b1, b2, b3]");
            }
        }
    }

    @Test
    @Timeout(300)
    void aBrokerWithAnOldDiskDoesNotServeBesideTheSite() throws Exception {
        try (FoundedSite site = new FoundedSite(folder)) {
            Start former = site.start("b3", site.all("b3"), true, "old disk");
            former.awaitStart();
            await().atMost(LIMIT).until(() -> former.acknowledge("before").isPresent());
            former.stop();
            List<Start> starts = new ArrayList<>();
            for (String id : IDS) {
                starts.add(site.start(id, site.all("b1", "b2", "b3"), true));
            }
            starts.get(0).awaitStart();
            starts.get(1).awaitStart();
            await().atMost(LIMIT).until(() -> starts.get(0).acknowledge("now").isPresent());
            starts.get(2).stop();

            assertThat(refusalOfOldDisk(site)).contains("the log of broker b3 differs", "[b1, b2, b3]");
            Start alone = site.start("b3", site.all("b3"), false, "old disk");

            assertThat(alone.node().awaitExit()).isInstanceOf(BrokerExit.Over.class);
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(() -> starts.get(0).shown("b3").orElseThrow().getRole() == Role.ROLE_OTHER_LOG);
        }
    }

    /** While the site elects a primary, nobody can refuse the broker: it starts, and ends soon. */
    private static String refusalOfOldDisk(FoundedSite site) throws Exception {
        while (true) {
            Start start = site.start("b3", site.all("b1", "b2", "b3"), false, "old disk");
            if (!start.isStarted()) {
                return start.refusal();
            }
            assertThat(start.node().awaitExit()).isInstanceOf(BrokerExit.Over.class);
            start.stop();
        }
    }

    @Test
    void whateverAdministratorsWriteOnlyOneGroupAcknowledges() throws Exception {
        long first = Seeds.first();
        int count = System.getProperty("usher.seed") == null ? SITES : 1;
        System.out.println("Sites from seed " + first + "; to run one again: -Dusher.seed=" + first);
        for (int i = 0; i < count; i++) {
            found(first + i);
        }
    }

    private void found(long seed) throws Exception {
        Random random = new Random(seed);
        StringBuilder story = new StringBuilder("-Dusher.seed=" + seed);
        try (FoundedSite site = new FoundedSite(folder.resolve(String.valueOf(seed)))) {
            List<Start> starts = startAll(site, random, story);
            if (random.nextInt(3) == 0) {
                // Otherwise the first restart comes while they still compare what they were told.
                story.append(starts.get(starts.size() - 1).awaitDecision() ? " decided" : " waiting");
            }
            Set<String> groups = new HashSet<>();
            for (int round = 0; round < 2; round++) {
                for (Start start : List.copyOf(starts)) {
                    if (start.serves()) {
                        start.acknowledge(start.id() + "-" + round).ifPresent(groups::add);
                    }
                }
                restart(site, starts, random, story);
            }
            assertThat(groups).as(story.toString()).hasSizeLessThan(2);
            checkShown(starts, story.toString());
        }
    }

    /** One broker is told something else, and some start late: a site may be served by then. */
    private static List<Start> startAll(FoundedSite site, Random random, StringBuilder story) throws Exception {
        List<String> order = new ArrayList<>(IDS);
        Collections.shuffle(order, random);
        String mistaken = IDS.get(random.nextInt(IDS.size()));
        // Chooses all ports before another thread reads them.
        site.all("b1", "b2", "b3", "b4", "b5");
        ScheduledExecutorService administrator = Executors.newSingleThreadScheduledExecutor();
        try {
            List<Future<Start>> scheduled = new ArrayList<>();
            int delay = 0;
            for (String id : order) {
                List<PeerBroker> peers = id.equals(mistaken) ? mistake(site, id, random) : site.all("b1", "b2", "b3");
                story.append(' ')
                        .append(id)
                        .append(peers.stream().map(PeerBroker::id).toList());
                scheduled.add(administrator.schedule(() -> site.start(id, peers, true), delay, TimeUnit.MILLISECONDS));
                delay += random.nextInt(3) == 0 ? random.nextInt(2_500) : 0;
            }
            List<Start> starts = new ArrayList<>();
            for (Future<Start> start : scheduled) {
                starts.add(start.get());
            }
            return starts;
        } finally {
            administrator.shutdownNow();
        }
    }

    /** The administrator has seen the list of the others and starts again with it. */
    private static void restart(FoundedSite site, List<Start> starts, Random random, StringBuilder story)
            throws Exception {
        Start any = starts.get(random.nextInt(starts.size()));
        starts.remove(any);
        any.stop();
        Start again = site.start(any.id(), site.all("b1", "b2", "b3"), true);
        starts.add(again);
        story.append(" again ").append(any.id());
        story.append(again.awaitDecision() ? " decided" : " waiting");
    }

    private static void checkShown(List<Start> starts, String story) {
        for (Start one : starts) {
            for (Start other : starts) {
                if (one.serves() && other.serves() && !one.group().equals(other.group())) {
                    assertThat(one.shown(other.id()).map(status -> status.getRole()))
                            .as(story)
                            .isNotIn(Optional.of(Role.ROLE_SECONDARY), Optional.of(Role.ROLE_PRIMARY));
                }
            }
        }
    }

    private static List<PeerBroker> mistake(FoundedSite site, String id, Random random) throws IOException {
        List<String> others = new ArrayList<>(IDS);
        others.remove(id);
        String other = others.get(random.nextInt(2));
        return switch (random.nextInt(5)) {
            case 0 -> site.all(id);
            case 1 -> site.all(id, other, "b4");
            case 2 -> site.all("b1", "b2", "b3", "b4", "b5");
            case 3 -> List.of(site.at(id), moved(other, site.at("b4")), site.at(third(id, other)));
            default ->
                List.of(site.at(id), moved(other, site.at(third(id, other))), moved(third(id, other), site.at(other)));
        };
    }

    private static String third(String one, String other) {
        return IDS.stream()
                .filter(id -> !id.equals(one) && !id.equals(other))
                .findFirst()
                .orElseThrow();
    }

    /** A broker where another one is. */
    private static PeerBroker moved(String id, PeerBroker to) {
        return new PeerBroker(id, to.api(), to.raft(), to.peer());
    }
}
