/** Sums over the hosts and sessions of the state, for answers and metrics. */
@NullMarked
package io.usher.node.api.counts;

import org.jspecify.annotations.NullMarked;
