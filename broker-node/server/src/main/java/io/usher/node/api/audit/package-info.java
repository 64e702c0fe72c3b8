/** The audit log: its entries in words, and the undoing of changes. */
@NullMarked
package io.usher.node.api.audit;

import org.jspecify.annotations.NullMarked;
