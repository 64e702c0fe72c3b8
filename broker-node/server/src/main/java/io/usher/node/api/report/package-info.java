/** Reports from the access record. */
@NullMarked
package io.usher.node.api.report;

import org.jspecify.annotations.NullMarked;
