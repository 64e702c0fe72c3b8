package io.usher.core.state;

import io.usher.core.model.security.NameForm;

/** The tables in which users are looked up by name. */
final class NamedTables {

    private NamedTables() {}

    /** Applies the site's current rule for equal names to them. */
    static void follow(State state) {
        NameForm names = state.names();
        state.sessions.name(names);
        state.waiting.name(names);
        state.bindings.name(names);
        state.security.name(names);
    }
}
