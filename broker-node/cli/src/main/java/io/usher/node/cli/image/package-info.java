/** Turns image files into the small PNGs that the API takes. */
@NullMarked
package io.usher.node.cli.image;

import org.jspecify.annotations.NullMarked;
