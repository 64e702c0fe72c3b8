/** Values that the configurations of all programs share: addresses, durations, sizes and TLS files. */
@NullMarked
package io.usher.node.config;

import org.jspecify.annotations.NullMarked;
