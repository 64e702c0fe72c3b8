/** The site's own CAs: their status, and their rotation on every broker. */
@NullMarked
package io.usher.node.api.authority;

import org.jspecify.annotations.NullMarked;
