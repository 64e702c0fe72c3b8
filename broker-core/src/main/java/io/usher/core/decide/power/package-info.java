/** Rules for starting, stopping and resetting machines. */
@NullMarked
package io.usher.core.decide.power;

import org.jspecify.annotations.NullMarked;
