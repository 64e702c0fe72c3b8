/** Authentication and authorization of callers. */
@NullMarked
package io.usher.node.api.access;

import org.jspecify.annotations.NullMarked;
