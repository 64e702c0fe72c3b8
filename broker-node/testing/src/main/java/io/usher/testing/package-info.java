/** Fixtures for tests, benchmarks and the demo. Not part of the installation. */
@NullMarked
package io.usher.testing;

import org.jspecify.annotations.NullMarked;
