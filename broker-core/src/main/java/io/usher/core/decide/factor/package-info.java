/** The decisions about second factors. */
@NullMarked
package io.usher.core.decide.factor;

import org.jspecify.annotations.NullMarked;
