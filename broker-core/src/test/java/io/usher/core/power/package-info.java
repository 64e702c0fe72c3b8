/** Tests of power management against a model of machines, drivers and primaries. */
@NullMarked
package io.usher.core.power;

import org.jspecify.annotations.NullMarked;
