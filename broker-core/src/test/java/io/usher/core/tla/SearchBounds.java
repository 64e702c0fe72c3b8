package io.usher.core.tla;

import java.util.Map;

/** How far TLC searches. */
enum SearchBounds {
    /** Two users compete for two hosts. */
    SITE,
    /** A part of {@link #SITE}: one user moves between two hosts. */
    ONE_USER,
    /** As {@link #ONE_USER}, with hosts that keep their sessions when they are cut off, as they do by default. */
    SESSIONS_RUN_ON,
    /** One host; messages overtake each other, and tickets outlive a loss of the host. */
    LATE_MESSAGES,
    /** One host; a user comes back, leaves and comes again. */
    LONG_HISTORY;

    /** Constants that are not as in {@code HostLease.cfg}. */
    Map<String, String> constants() {
        return switch (this) {
            case SITE -> Map.of();
            case ONE_USER -> Map.of("Users", "{u1}");
            case SESSIONS_RUN_ON -> Map.of("Users", "{u1}", "Strict", "FALSE");
            case LATE_MESSAGES -> Map.of("Users", "{u1}", "Hosts", "{h1}", "MaxPings", "2", "TicketLife", "2");
            case LONG_HISTORY -> Map.of("Users", "{u1}", "Hosts", "{h1}", "MaxLog", "3");
        };
    }
}
