@NullMarked
package io.usher.node.portal;

import org.jspecify.annotations.NullMarked;
