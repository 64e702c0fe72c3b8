/** Derives an audit entry from a change, and the reverting command from an entry. */
@NullMarked
package io.usher.core.state.audit;

import org.jspecify.annotations.NullMarked;
