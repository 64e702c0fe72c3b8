/** Adds, removes, promotes and upgrades brokers, on the primary. */
@NullMarked
package io.usher.node.api.membership;

import org.jspecify.annotations.NullMarked;
