/** The machines of hosts, their power states, and the policies by which pools start and stop them. */
@NullMarked
package io.usher.core.model.power;

import org.jspecify.annotations.NullMarked;
