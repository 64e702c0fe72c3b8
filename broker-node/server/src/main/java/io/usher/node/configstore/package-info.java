/** Reads the site's configuration on a broker, and seals and opens its secrets. */
@NullMarked
package io.usher.node.configstore;

import org.jspecify.annotations.NullMarked;
