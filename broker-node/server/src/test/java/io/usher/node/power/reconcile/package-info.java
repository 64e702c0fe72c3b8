@NullMarked
package io.usher.node.power.reconcile;

import org.jspecify.annotations.NullMarked;
