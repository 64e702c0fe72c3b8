/** Calls that start, stop and reset machines, and the problems of machines that need an operator. */
@NullMarked
package io.usher.node.api.power;

import org.jspecify.annotations.NullMarked;
