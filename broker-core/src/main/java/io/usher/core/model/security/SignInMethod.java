package io.usher.core.model.security;

/** How a person was authenticated. */
public enum SignInMethod {
    /** By the password of an account on the hosts. */
    HOST_ACCOUNT,
    /** By the password in a directory. */
    DIRECTORY,
    /** By an OpenID Connect provider. */
    OPENID_CONNECT,
    /** By a broker, as the caller who created the sign-in. */
    CALLER
}
