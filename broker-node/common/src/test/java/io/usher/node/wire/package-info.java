@NullMarked
package io.usher.node.wire;

import org.jspecify.annotations.NullMarked;
