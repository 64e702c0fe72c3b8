/** Stories that share one site of three broker processes on loopback, with simulated hosts. */
@NullMarked
package io.usher.it.loopback;

import org.jspecify.annotations.NullMarked;
