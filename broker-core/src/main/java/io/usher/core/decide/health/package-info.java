/** Decides the health of hosts from their checks and from the outcomes of logons. */
@NullMarked
package io.usher.core.decide.health;

import org.jspecify.annotations.NullMarked;
