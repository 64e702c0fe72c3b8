package io.usher.core.model.security;

/** A role of a caller, which decides what it may do. */
public enum Role {
    /** Everything except speaking as a host. */
    ADMIN,
    /** Daily operation of a site: sessions, logons, actions, the primary. */
    OPERATOR,
    /** Reads everything and changes nothing. */
    AUDITOR,
    /** Speaks for one host. */
    AGENT,
    /** Requests on behalf of any user: a portal or a gateway that has authenticated them. */
    GATEWAY,
    /** Requests on behalf of one user. */
    CLIENT,
    /** Signs people in, and has hosts check their passwords and log them on. */
    PORTAL
}
