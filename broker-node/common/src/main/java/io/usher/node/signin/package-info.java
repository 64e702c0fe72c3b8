/** Limits on guessing passwords, which the primary applies for the whole site. */
@NullMarked
package io.usher.node.signin;

import org.jspecify.annotations.NullMarked;
