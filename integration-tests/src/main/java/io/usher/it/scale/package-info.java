/** Measures a large site: many hosts, many sessions, a logon storm, many watchers. */
@NullMarked
package io.usher.it.scale;

import org.jspecify.annotations.NullMarked;
