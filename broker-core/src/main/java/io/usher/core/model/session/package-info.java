/** Sessions, their tickets and launches, and the queue. */
@NullMarked
package io.usher.core.model.session;

import org.jspecify.annotations.NullMarked;
