/** The entries of the audit trail. */
@NullMarked
package io.usher.core.model.audit;

import org.jspecify.annotations.NullMarked;
