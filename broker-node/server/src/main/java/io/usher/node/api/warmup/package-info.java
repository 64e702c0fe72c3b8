/** The warm-up of a broker. */
@NullMarked
package io.usher.node.api.warmup;

import org.jspecify.annotations.NullMarked;
