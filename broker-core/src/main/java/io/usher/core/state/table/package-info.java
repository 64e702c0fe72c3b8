/** Tables and indexes for very many rows. */
@NullMarked
package io.usher.core.state.table;

import org.jspecify.annotations.NullMarked;
