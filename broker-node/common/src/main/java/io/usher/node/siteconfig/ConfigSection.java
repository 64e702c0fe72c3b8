package io.usher.node.siteconfig;

import java.util.List;
import java.util.Set;

/** Keys of the site's configuration that are validated, tested and overridden together. */
public interface ConfigSection {

    /** The machines that use a section. Only they get its secrets. */
    enum Reader {
        /** The brokers. */
        BROKERS,
        /** Callers with the role portal. */
        PORTALS,
        /** Callers with the role gateway. */
        GATEWAYS
    }

    /** Its name in commands, usually the prefix of its keys. */
    String id();

    /** Its name for people. */
    String title();

    /** What it configures, in a sentence or two. */
    String help();

    Set<Reader> readers();

    /** Its keys, in the order of a form. */
    List<ConfigKey<?>> keys();

    /**
     * Checks the keys against each other, without I/O. Called only if at least one is set and each value is valid.
     *
     * @param values those of this section, with its secrets
     */
    default void check(ConfigValues values, ConfigProblems problems) {}

    /** Whether lists, forms, exports and the reference leave it out. */
    default boolean isHidden() {
        return false;
    }

    /** Whether its test can look up a user. */
    default boolean testsUser() {
        return false;
    }
}
