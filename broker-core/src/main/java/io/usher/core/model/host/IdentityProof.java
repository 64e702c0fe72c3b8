package io.usher.core.model.host;

/** What shows that an identity belongs to a host. */
public enum IdentityProof {
    /** It was only seen at the host's address. */
    NONE,
    /** A configured CA has issued the certificate for the host's name. */
    CA,
    /** The host's service principal has confirmed the certificate's key in a logon. */
    KERBEROS,
    ADMINISTRATOR,
    /** Like {@link #NONE}, but not even a first identity is trusted. */
    MISSING
}
