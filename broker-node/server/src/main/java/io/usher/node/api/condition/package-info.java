/** Builds the one list of the site's problems from its state, and from what its machines report. */
@NullMarked
package io.usher.node.api.condition;

import org.jspecify.annotations.NullMarked;
