package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.proto.internal.v1.AskToJoinRequest;
import io.usher.proto.internal.v1.AskToJoinResponse;
import io.usher.proto.internal.v1.AskToJoinResponse.Verdict;
import io.usher.proto.internal.v1.MembershipServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a site tells brokers that it does not know, by a real primary on the port between brokers. */
class MembershipServiceTest {

    private static final AskToJoinRequest OTHER_SITE = AskToJoinRequest.newBuilder()
            .setSite("test")
            .setId("b9")
            .setRaftAddress("127.0.0.1:1")
            .setPeerAddress("127.0.0.1:2")
            .setApiAddress("127.0.0.1:3")
            .setHighestFeatureLevel(100)
            .build();

    @TempDir
    private Path directory;

    private LoneBroker broker;

    @BeforeEach
    void startABroker() throws Exception {
        broker = LoneBroker.start(directory);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void sendsAwayWhoWasRemovedBeforeItToldOfItself() {
        AskToJoinRequest withALog = OTHER_SITE.toBuilder().setRevision(5).build();

        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(ask(withALog).getVerdict()).isEqualTo(Verdict.VERDICT_REFUSED));

        assertThat(ask(withALog).getReason()).contains("b9", "was removed soon after", "--join");
    }

    @Test
    void letsANewcomerWait() {
        AskToJoinRequest empty = OTHER_SITE.toBuilder().setFresh(true).build();
        AskToJoinRequest waits =
                OTHER_SITE.toBuilder().setWaits(true).setRevision(0).build();

        assertThat(ask(empty).getVerdict()).isEqualTo(Verdict.VERDICT_WAIT);
        assertThat(ask(waits).getVerdict()).isEqualTo(Verdict.VERDICT_WAIT);
    }

    @Test
    void saysNothingOfTheBrokersOfAnotherSiteThatHadTheAddressBefore() {
        AskToJoinRequest.Builder other = OTHER_SITE.toBuilder().setSite("other");

        assertThat(ask(other.setRevision(5).build()))
                .isEqualTo(AskToJoinResponse.newBuilder()
                        .setVerdict(Verdict.VERDICT_WAIT)
                        .build());
        assertThat(ask(other.setWaits(true).build()).getVerdict()).isEqualTo(Verdict.VERDICT_REFUSED);
        AskToJoinResponse begins =
                ask(other.setWaits(false).clearRevision().setFresh(true).build());
        assertThat(begins.getVerdict()).isEqualTo(Verdict.VERDICT_REFUSED);
        assertThat(begins.getReason()).contains("this is site test, expected site other");
    }

    private AskToJoinResponse ask(AskToJoinRequest request) {
        return MembershipServiceGrpc.newBlockingStub(broker.peer()).askToJoin(request);
    }
}
