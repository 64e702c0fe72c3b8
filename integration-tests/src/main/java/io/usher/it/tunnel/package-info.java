/** Measures RD Gateway tunnels beside HAProxy: {@code scripts/bench --tunnel}. */
@NullMarked
package io.usher.it.tunnel;

import org.jspecify.annotations.NullMarked;
