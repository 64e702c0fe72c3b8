/** Enforces the limits of {@code src/test/budget.txt}, from which {@code scripts/test} selects the slow tests. */
@NullMarked
package io.usher.it.budget;

import org.jspecify.annotations.NullMarked;
