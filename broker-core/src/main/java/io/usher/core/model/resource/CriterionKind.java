package io.usher.core.model.resource;

import io.usher.core.model.AddressRange;
import io.usher.core.model.NamePattern;

/** The data that a criterion of a filtering rule compares, and the form of its objects. */
public enum CriterionKind {
    /** User names in lower case, compared exactly. */
    USER,
    /** Names of groups of the user in lower case, compared exactly. */
    GROUP,
    /** Patterns of the name of the client machine, see {@link NamePattern}. */
    CLIENT_NAME,
    /** Patterns of the client's operating system, see {@link NamePattern}. */
    CLIENT_OS,
    /** Networks that contain the client's address, see {@link AddressRange}. */
    CLIENT_ADDRESS,
    /** Patterns of the gateway's name, see {@link NamePattern}. */
    GATEWAY,
    /** Days and times, see {@link TimeWindow}. */
    TIME
}
