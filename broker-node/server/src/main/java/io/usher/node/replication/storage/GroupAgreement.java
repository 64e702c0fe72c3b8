package io.usher.node.replication.storage;

import io.usher.core.model.broker.BrokerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Raft group that a storage directory belongs to.
 *
 * @param founders the brokers that agreed on it; empty for a broker that joined the site later
 * @param complete whether all of them are known to have promised it; before that, it may still change
 */
record GroupAgreement(List<BrokerId> founders, UUID group, boolean complete) {

    GroupAgreement {
        founders = List.copyOf(founders);
    }

    String toText() {
        return "founders=" + founders.stream().map(BrokerId::value).collect(Collectors.joining(",")) + "\n"
                + "group=" + group + "\n"
                + "agreed=" + complete + "\n";
    }

    /** @throws IllegalArgumentException when the values are damaged */
    static Optional<GroupAgreement> parse(Map<String, String> values) {
        return Optional.ofNullable(values.get("group"))
                .map(group -> new GroupAgreement(
                        Stream.of(values.getOrDefault("founders", "").split(","))
                                .filter(id -> !id.isEmpty())
                                .map(BrokerId::new)
                                .toList(),
                        UUID.fromString(group),
                        Boolean.parseBoolean(values.getOrDefault("agreed", ""))));
    }
}
