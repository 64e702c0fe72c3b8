@NullMarked
package io.usher.node.power.clone;

import org.jspecify.annotations.NullMarked;
