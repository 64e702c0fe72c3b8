/** Encodings, texts and hashes of values that are the same on every broker. */
@NullMarked
package io.usher.core.state.encoding;

import org.jspecify.annotations.NullMarked;
