/** The work of the primary that brings machines into the power state that the log asks for. */
@NullMarked
package io.usher.node.power.reconcile;

import org.jspecify.annotations.NullMarked;
