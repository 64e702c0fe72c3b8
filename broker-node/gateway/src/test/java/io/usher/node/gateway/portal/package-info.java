@NullMarked
package io.usher.node.gateway.portal;

import org.jspecify.annotations.NullMarked;
