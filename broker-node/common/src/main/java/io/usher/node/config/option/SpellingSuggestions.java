package io.usher.node.config.option;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Suggests corrections for misspelled names. */
public final class SpellingSuggestions {
    private static final LevenshteinDistance DISTANCE = LevenshteinDistance.getDefaultInstance();

    private SpellingSuggestions() {}

    /** The candidate with the smallest edit distance, if that is small enough to be a typo. */
    public static Optional<String> closest(String word, Collection<String> candidates) {
        return candidates.stream()
                .filter(candidate -> DISTANCE.apply(word, candidate) <= Math.max(2, candidate.length() / 4))
                .min(Comparator.comparing((String candidate) -> DISTANCE.apply(word, candidate))
                        .thenComparing(Comparator.naturalOrder()));
    }
}
