/** Whether logons work on a host: failed checks, and the outcomes of logons. */
@NullMarked
package io.usher.core.model.health;

import org.jspecify.annotations.NullMarked;
