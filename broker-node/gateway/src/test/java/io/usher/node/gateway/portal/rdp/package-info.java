@NullMarked
package io.usher.node.gateway.portal.rdp;

import org.jspecify.annotations.NullMarked;
