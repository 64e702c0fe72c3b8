/** The calls about the site's own CAs: their status, and starting and following a rotation. */
@NullMarked
package io.usher.node.api.authority;

import org.jspecify.annotations.NullMarked;
