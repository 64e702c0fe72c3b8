package io.usher.core.model.health;

/** Where the home folders of a host are. */
public enum HomeLocation {
    /** On the machine, so that they go when it is deleted or reset. */
    LOCAL,
    /** On a file server. */
    REMOTE,
    /** Users worked while a mount was missing, so their files may lie beneath it even when it is back. */
    STRANDED
}
