/** Routes RDP clients that give only a name to the host that the brokers assign. */
@NullMarked
package io.usher.node.gateway;

import org.jspecify.annotations.NullMarked;
