@NullMarked
package io.usher.node.factor;

import org.jspecify.annotations.NullMarked;
