/** What the deciders of assignments share with all other deciders. */
@NullMarked
package io.usher.core.decide.common;

import org.jspecify.annotations.NullMarked;
