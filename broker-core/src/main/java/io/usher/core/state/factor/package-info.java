/** The tables of second factors. */
@NullMarked
package io.usher.core.state.factor;

import org.jspecify.annotations.NullMarked;
