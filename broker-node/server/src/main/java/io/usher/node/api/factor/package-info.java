/** The API of second factors. */
@NullMarked
package io.usher.node.api.factor;

import org.jspecify.annotations.NullMarked;
