/** Watches of brokers, hosts, sessions and queue entries. */
@NullMarked
package io.usher.node.api.watch;

import org.jspecify.annotations.NullMarked;
