package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.broker.FoundedSite.Start;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two brokers that were each told to found the site alone serve side by side: neither can know of the other. They must
 * not go on when one of them is told of the other.
 */
class FoundedTwiceTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    @Test
    void aBrokerOfOneSiteDoesNotStartToJoinTheOther() throws Exception {
        try (FoundedSite site = new FoundedSite(folder)) {
            found(site, "b1");
            found(site, "b2").stop();

            // On a busy machine the other one may not answer in time: then the broker starts, and ends soon.
            await().atMost(LIMIT).untilAsserted(() -> {
                Start joined = site.join("b2", "b1");
                try {
                    assertThat(joined.refusal())
                            .contains("two sites", "created one with [b2]", "of the brokers [b1]", "broker add b2");
                } finally {
                    joined.stop();
                }
            });
        }
    }

    @Test
    void aBrokerThatIsToJoinEndsWhenTheOtherSiteIsThere() throws Exception {
        try (FoundedSite site = new FoundedSite(folder)) {
            found(site, "b1").stop();
            found(site, "b2").stop();
            Start early = site.join("b2", "b1");
            early.awaitStart();

            site.start("b1", site.all("b1"), false).awaitStart();

            CompletableFuture<BrokerExit> end = CompletableFuture.supplyAsync(() -> {
                try {
                    return early.node().awaitExit();
                } catch (InterruptedException e) {
                    throw new CompletionException(e);
                }
            });
            assertThat(end).succeedsWithin(LIMIT).isInstanceOf(BrokerExit.Over.class);
        }
    }

    /** It cannot know which of the two is right: the other may have its address by mistake. */
    @Test
    void aBrokerWarnsOfTheOtherSiteThatItIsToldOf() throws Exception {
        try (FoundedSite site = new FoundedSite(folder)) {
            found(site, "b1").stop();
            found(site, "b2").stop();
            Start early = site.start("b2", site.all("b1", "b2", "b3"), false);
            early.awaitStart();

            Start other = site.start("b1", site.all("b1"), false);
            other.awaitStart();

            await().atMost(LIMIT).ignoreExceptions().until(() -> warnsOfAnotherSite(early));
            other.stop();
            await().atMost(LIMIT).ignoreExceptions().until(() -> !warnsOfAnotherSite(early));
        }
    }

    /** Fails where the machine is too busy to answer in time. */
    private static boolean warnsOfAnotherSite(Start broker) {
        return broker.shown(broker.id()).orElseThrow().getWarningsList().stream()
                .anyMatch(warning -> warning.contains("another site")
                        && warning.contains("of the brokers [b1], and both acknowledge changes"));
    }

    private static Start found(FoundedSite site, String id) throws IOException {
        Start alone = site.start(id, site.all(id), true);
        alone.awaitStart();
        return alone;
    }
}
