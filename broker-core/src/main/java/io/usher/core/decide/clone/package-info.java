/** Rules for the hosts that a pool creates from its template. The review of power decides when it needs them. */
@NullMarked
package io.usher.core.decide.clone;

import org.jspecify.annotations.NullMarked;
