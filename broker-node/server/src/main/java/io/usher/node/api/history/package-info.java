/** Serves the load history. */
@NullMarked
package io.usher.node.api.history;

import org.jspecify.annotations.NullMarked;
