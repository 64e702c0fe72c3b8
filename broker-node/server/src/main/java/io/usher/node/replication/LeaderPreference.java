package io.usher.node.replication;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.BrokerSettings;
import io.usher.core.state.BrokerView;
import java.util.Comparator;
import java.util.List;

/** The order in which brokers should lead. */
public final class LeaderPreference {

    private LeaderPreference() {}

    /** The voters: those that may lead before those that may not, then by priority, then by id. */
    public static List<BrokerId> order(BrokerView view, GroupMembers members) {
        Comparator<BrokerId> ableFirst =
                Comparator.comparing(id -> !settings(view, id).mayLead());
        return members.voters().stream()
                .map(Peer::id)
                .sorted(ableFirst
                        .thenComparingInt(id -> -settings(view, id).priority())
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** The settings of a broker; the defaults while the site does not know it. */
    public static BrokerSettings settings(BrokerView view, BrokerId id) {
        return view.broker(id).map(BrokerProfile::settings).orElse(BrokerSettings.DEFAULTS);
    }
}
