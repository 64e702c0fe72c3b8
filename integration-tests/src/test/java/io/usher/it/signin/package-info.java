/**
 * Signing in at the portal: a directory and an OpenID Connect provider for tests, and the gateway's clients of both.
 */
@NullMarked
package io.usher.it.signin;

import org.jspecify.annotations.NullMarked;
