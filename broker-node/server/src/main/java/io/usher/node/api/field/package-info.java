/** Checks the fields of a request and collects the malformed ones. */
@NullMarked
package io.usher.node.api.field;

import org.jspecify.annotations.NullMarked;
