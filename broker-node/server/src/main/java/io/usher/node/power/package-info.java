/** Power drivers, which start, stop and reset the machines of hosts. They know nothing of the site's state. */
@NullMarked
package io.usher.node.power;

import org.jspecify.annotations.NullMarked;
