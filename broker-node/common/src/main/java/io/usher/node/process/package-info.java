/** Threads, clock and shutdown of every long-running process. */
@NullMarked
package io.usher.node.process;

import org.jspecify.annotations.NullMarked;
