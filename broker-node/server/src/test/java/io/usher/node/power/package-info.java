@NullMarked
package io.usher.node.power;

import org.jspecify.annotations.NullMarked;
