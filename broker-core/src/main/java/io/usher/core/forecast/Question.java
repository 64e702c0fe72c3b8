package io.usher.core.forecast;

import java.util.List;
import java.util.Optional;

/**
 * The input of a forecast.
 *
 * @param suppositions events that happen first, in this order; at most {@value #MAX_SUPPOSITIONS}
 * @param usersReturn whether users whose sessions are lost by them request these again
 * @param logons users who log on after that
 */
public record Question(List<Supposition> suppositions, boolean usersReturn, Optional<Logons> logons) {

    /** More than an administrator would enter at once. */
    public static final int MAX_SUPPOSITIONS = 1_000;

    public Question {
        suppositions = List.copyOf(suppositions);
        if (suppositions.size() > MAX_SUPPOSITIONS) {
            throw new IllegalArgumentException(
                    "number of what-if events must be at most " + MAX_SUPPOSITIONS + ", found " + suppositions.size());
        }
    }
}
