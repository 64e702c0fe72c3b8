package io.usher.core.model.audit;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.Origin;

/**
 * The author and the time of a change.
 *
 * @param at log time
 * @param by authenticated name, prefixed with its kind, at most {@link Origin#MAX_IDENTITY} characters; empty for
 *     changes by the brokers themselves
 */
public record Authorship(LogTime at, String by) {

    public Authorship {
        Identifier.requireText("identity", by, Origin.MAX_IDENTITY);
    }

    /** The same with an author who is known only later; a known author stays. */
    public Authorship orBy(String identity) {
        return by.isEmpty() ? new Authorship(at, identity) : this;
    }
}
