/** Attempts to sign in, and the use of sign-ins. */
@NullMarked
package io.usher.node.api.signin;

import org.jspecify.annotations.NullMarked;
