/** Measures the load of a host. */
@NullMarked
package io.usher.node.agent.load;

import org.jspecify.annotations.NullMarked;
