/** Election timeouts that grow on slow machines. */
@NullMarked
package io.usher.node.replication.timeouts;

import org.jspecify.annotations.NullMarked;
