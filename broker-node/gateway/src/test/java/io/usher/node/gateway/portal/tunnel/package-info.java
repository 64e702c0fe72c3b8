@NullMarked
package io.usher.node.gateway.portal.tunnel;

import org.jspecify.annotations.NullMarked;
