/** The broker process: builds its parts, connects them, and ends them in the reverse order. */
@NullMarked
package io.usher.node.broker;

import org.jspecify.annotations.NullMarked;
