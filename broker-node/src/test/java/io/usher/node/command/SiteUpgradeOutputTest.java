package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.ExitCode;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.UpgradeSiteResponse;
import io.usher.proto.v1.UpgradeSiteResponse.BrokerLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How far an upgrade is, as people read it. */
class SiteUpgradeOutputTest {
    private final FakeBroker broker = new FakeBroker();

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void showsWhatEveryBrokerSupportsAndThatTheSiteCannotBeRaisedYet() {
        broker.answer(
                "UpgradeSite",
                UpgradeSiteResponse.newBuilder()
                        .setSite(site(6))
                        .setFeatureLevel(7)
                        .addBrokers(BrokerLevel.newBuilder()
                                .setBroker("b1")
                                .setVersion("1.1.0")
                                .setHighestFeatureLevel(7))
                        .addBrokers(BrokerLevel.newBuilder()
                                .setBroker("b2")
                                .setVersion("1.0.0")
                                .setHighestFeatureLevel(6)
                                .setHoldsBack(true))
                        .addBrokers(BrokerLevel.newBuilder()
                                .setBroker("b3")
                                .setHoldsBack(true)
                                .setError("did not answer in time"))
                        .build());

        Run dryRun = Run.against(broker, "site", "upgrade", "--dry-run");

        assertThat(dryRun.out()).isEqualTo("""
                BROKER  VERSION  SUPPORTS  READY
                b1      1.1.0    level 7   YES
                b2      1.0.0    level 6   TOO-OLD
                b3      -        -         NO-ANSWER
                the site is at feature level 6 and cannot be raised to 7 yet
                """);
        assertThat(dryRun.exit()).isEqualTo(ExitCode.CONFLICT.code());
    }

    @Test
    void asksBeforeBecauseThereIsNoWayBack() {
        broker.answer(
                "UpgradeSite", UpgradeSiteResponse.newBuilder().setSite(site(7)).build());

        assertThat(Run.against(broker, "site", "upgrade").err()).contains("cannot be undone; confirm with --yes");
        assertThat(Run.against(broker, "site", "upgrade", "--yes").out()).isEqualTo("site\n");
    }

    private static Site site(int level) {
        return Site.newBuilder()
                .setName("site")
                .setSiteId("bremen")
                .setFeatureLevel(level)
                .build();
    }
}
