package io.usher.core.model.security;

/** A role of a caller, which decides what it may do. */
public enum Role {
    /** Everything except acting as a host's agent. */
    ADMIN,
    /** Daily operation of a site: sessions, logons, actions, the primary. */
    OPERATOR,
    /** Reads everything but the names in the access record, and changes nothing. */
    AUDITOR,
    /** Speaks for one host. */
    AGENT,
    /** Requests on behalf of any user: a portal or a gateway that has authenticated them. */
    GATEWAY,
    /** Requests on behalf of one user. */
    CLIENT,
    /** Signs people in, and has hosts check their passwords and log them on. */
    PORTAL,
    /** Reads the access record with the names in it, and nothing else. */
    REPORTER;
}
