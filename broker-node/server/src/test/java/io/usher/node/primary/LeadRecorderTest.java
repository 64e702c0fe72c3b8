package io.usher.node.primary;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.PromoteBroker;
import io.usher.core.command.RecordLead;
import io.usher.core.command.RegisterBroker;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.LeadCause;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeadRecorderTest {

    private static final BrokerId SELF = new BrokerId("b1");
    private static final BrokerId OTHER = new BrokerId("b2");

    private final SiteFixture site = new SiteFixture();
    private final RecordLead lead = new RecordLead(SELF, site.term.number());
    private final LeadRecorder recorder = new LeadRecorder(site.term, site.broker, SELF, site.clock());

    LeadRecorderTest() {
        site.broker.apply(new RegisterBroker(SELF, "b1.example:7400", "", "1"));
        site.broker.apply(new RegisterBroker(OTHER, "b2.example:7400", "", "1"));
        recorder.tick();
    }

    @Test
    void recordsTheLeadOnce() {
        elapse(LeadRecorder.HAND_OVER.multipliedBy(2));

        assertThat(site.term.proposed()).containsExactly(lead);
    }

    @Test
    void withdrawsAPromotionThatCameToNothing() {
        promote();
        elapse(LeadRecorder.HAND_OVER.minusMillis(1));
        assertThat(promotion()).as("it may still take over").isPresent();

        elapse(Duration.ofMillis(1));
        assertThat(promotion()).isEmpty();
        elapse(LeadRecorder.HAND_OVER);

        assertThat(site.term.proposed()).containsExactly(lead, lead);
    }

    @Test
    void givesANewOrderItsTime() {
        promote();
        elapse(LeadRecorder.HAND_OVER.minusMillis(1));
        promote();

        elapse(LeadRecorder.HAND_OVER.minusMillis(1));

        assertThat(promotion()).isPresent();
    }

    private void promote() {
        site.broker.apply(new PromoteBroker(OTHER, LeadCause.PROMOTION));
        recorder.tick();
    }

    private void elapse(Duration time) {
        site.elapse(time);
        recorder.tick();
    }

    private Optional<LeadCause> promotion() {
        return site.look(view -> view.broker(OTHER)).flatMap(BrokerProfile::promotion);
    }
}
