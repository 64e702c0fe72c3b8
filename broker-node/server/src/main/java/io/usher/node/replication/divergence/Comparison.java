package io.usher.node.replication.divergence;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The fingerprints of one revision. What a broker could not say counts neither for nor against another one.
 *
 * @param others of the other voters that have answered
 * @param majority how many of the voters are one
 */
record Comparison(Fingerprint own, Map<BrokerId, Fingerprint> others, int majority) {

    Comparison {
        others = new TreeMap<>(others);
    }

    /** The brokers that certainly have the same state as this one. */
    List<BrokerId> agreeing() {
        return others.entrySet().stream()
                .filter(other -> own.digest().isPresent() && own.equals(other.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The brokers that certainly have another history. */
    List<BrokerId> differing() {
        return dissent().values().stream().flatMap(List::stream).sorted().toList();
    }

    /** A majority of the voters that agree with each other, and not with this broker. */
    Optional<List<BrokerId>> outvoting() {
        return dissent().values().stream()
                .filter(brokers -> brokers.size() >= majority)
                .findFirst();
    }

    /** The differing brokers, grouped by what they have instead. */
    private Map<String, List<BrokerId>> dissent() {
        Function<BrokerId, Optional<String>> instead = id -> instead(others.getOrDefault(id, Fingerprint.UNKNOWN));
        return others.keySet().stream()
                .filter(id -> instead.apply(id).isPresent())
                .collect(Collectors.groupingBy(id -> instead.apply(id).orElseThrow()));
    }

    private Optional<String> instead(Fingerprint other) {
        if (own.term().isPresent() && other.term().isPresent() && !own.term().equals(other.term())) {
            return Optional.of("term " + other.term().getAsLong());
        }
        return other.digest()
                .filter(digest ->
                        own.digest().isPresent() && !own.digest().get().equals(digest));
    }
}
