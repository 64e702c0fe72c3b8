/** Maps messages of the public API to the records of the core, and back. Knows neither calls nor state. */
@NullMarked
package io.usher.node.api.mapping;

import org.jspecify.annotations.NullMarked;
