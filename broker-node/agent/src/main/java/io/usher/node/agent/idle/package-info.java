/** Enforces a pool's idle timeout on the desktops of a host. */
@NullMarked
package io.usher.node.agent.idle;

import org.jspecify.annotations.NullMarked;
