/** Rotates the site's CAs: the primary drives the phases, and each broker updates its files. */
@NullMarked
package io.usher.node.rotation;

import org.jspecify.annotations.NullMarked;
