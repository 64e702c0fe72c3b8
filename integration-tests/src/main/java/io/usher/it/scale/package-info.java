/** Measures a large site: many hosts, many sessions, a storm of logons, many watchers. */
@NullMarked
package io.usher.it.scale;

import org.jspecify.annotations.NullMarked;
