/** The feed of changes in log order, for watches: one writer, many readers, bounded memory. */
@NullMarked
package io.usher.node.feed;

import org.jspecify.annotations.NullMarked;
