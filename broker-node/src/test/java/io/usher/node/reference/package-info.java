/** Generates the pages of {@code docs/reference} from the declarations in the code. */
@NullMarked
package io.usher.node.reference;

import org.jspecify.annotations.NullMarked;
