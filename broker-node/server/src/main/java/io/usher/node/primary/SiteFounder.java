package io.usher.node.primary;

import io.usher.core.command.Command;
import io.usher.core.command.FoundSite;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Committed;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReplicatedBroker;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers the id of a new site. The first primary of the site does this. Thread-safe. */
final class SiteFounder extends PeriodicDuty {

    private static final Logger LOG = LoggerFactory.getLogger(SiteFounder.class);

    private final SiteId site;

    SiteFounder(PrimaryTerm term, ReplicatedBroker broker, SiteId site) {
        super(term, broker);
        this.site = site;
    }

    @Override
    Supplier<List<Command>> look(BrokerView view, LogTime now) {
        boolean isFounded = view.site().isPresent();
        return () ->
                isFounded ? List.of() : List.of(new FoundSite(site, "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
    }

    /** A refusal means that the site was founded meanwhile, which is as good. */
    @Override
    boolean answered(Command command, Committed committed) {
        LOG.info("site {} created, revision={}", site, committed.position().index());
        return false;
    }
}
