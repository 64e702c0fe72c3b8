package io.usher.node.api.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.FoundSite;
import io.usher.core.command.SetSharedAddress;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedCertificatesTest {

    private final LocalReplicatedBroker site =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));

    @Test
    void hasThePortalsName() {
        site.apply(new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        site.apply(new SetSharedAddress("10.0.0.100", 7, false));
        site.apply(new UpdateSiteConfig(
                Optional.empty(), List.of(new ConfigEntry("portal.names", List.of("desk.example.net"), "")), 0));

        assertThat(names()).containsExactly("10.0.0.100", "desk.example.net");
    }

    private List<String> names() {
        return site.read(
                        Freshness.STALE,
                        Deadline.after(Duration.ofSeconds(5)),
                        view -> SharedCertificates.wanted(view, Instant.now()))
                .toCompletableFuture()
                .join()
                .value()
                .orElseThrow()
                .names();
    }
}
