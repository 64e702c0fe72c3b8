/** Fingerprints of the state and of requests, which are the same on every broker. */
@NullMarked
package io.usher.core.state.digest;

import org.jspecify.annotations.NullMarked;
