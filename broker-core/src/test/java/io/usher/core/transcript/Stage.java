package io.usher.core.transcript;

import io.usher.core.Broker;
import io.usher.core.Outcome;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import java.util.List;
import java.util.Optional;

/** A broker for tests that is told steps in the language of the transcripts. */
public final class Stage {

    private final StepText steps = new StepText();
    private Broker broker;

    private Stage(Broker broker) {
        this.broker = broker;
    }

    /** A broker before the first command. */
    public static Stage empty() {
        return new Stage(Broker.empty());
    }

    /** A broker whose site is at the newest feature level. */
    public static Stage founded() {
        return new Stage(newSite());
    }

    /** The site is founded ahead of the log's first entry, so that it takes no position from a story. */
    static Broker newSite() {
        Site site = new Site(new SiteId("main"), "", SiteSettings.DEFAULTS, FeatureLevel.highest(), LogPosition.NONE);
        List<Object> parts = Records.values(StateImage.EMPTY).stream()
                .map(part -> part.equals(StateImage.EMPTY.site()) ? Optional.of(site) : part)
                .toList();
        return Broker.restore(Records.create(StateImage.class, parts));
    }

    public Outcome tell(String step) {
        return steps.read(step).applyTo(broker);
    }

    /** Tells a step and gives it, to be told once more elsewhere. */
    public Step take(String text) {
        Step step = steps.read(text);
        step.applyTo(broker);
        return step;
    }

    /** Goes on from another state; the next step needs a position. */
    public void restore(StateImage image) {
        broker = Broker.restore(image);
    }

    public StateImage image() {
        return broker.image();
    }

    public BrokerView view() {
        return broker.view();
    }
}
