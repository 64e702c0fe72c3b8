/** Forecasts: a separate broker with a copy of the state executes the hypothetical events. */
@NullMarked
package io.usher.core.forecast;

import org.jspecify.annotations.NullMarked;
