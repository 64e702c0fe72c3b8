package io.usher.core.forecast;

import io.usher.core.command.AssignSession;
import io.usher.core.model.security.UserName;
import java.util.List;
import java.util.Optional;

/**
 * A number of users who log on, one after the other.
 *
 * @param example the request of each of them
 * @param count 1 to {@value #MAX}; one is the user of the example, several have its name with a number appended
 */
public record Logons(AssignSession example, int count) {

    /** Ten times the morning rush of a large site. */
    public static final int MAX = 100_000;

    public Logons {
        if (count < 1 || count > MAX) {
            throw new IllegalArgumentException("number of logons must be 1 to " + MAX + ", found " + count);
        }
        // The longest name has to be valid, too.
        nameOf(example, count, count);
    }

    /** The request of the nth user, from 1 on. */
    AssignSession nth(int n) {
        return new AssignSession(
                nameOf(example, count, n),
                example.resource(),
                example.client(),
                example.groups(),
                Optional.empty(),
                false,
                example.useKnownGroups(),
                Optional.empty(),
                List.of(),
                example.groupsUnknown(),
                List.of());
    }

    private static UserName nameOf(AssignSession example, int count, int n) {
        return count == 1 ? example.user() : new UserName(example.user() + "-" + n);
    }
}
