/** Tells administrators about unhealthy hosts, and takes reports about logons. */
@NullMarked
package io.usher.node.api.health;

import org.jspecify.annotations.NullMarked;
