/** Follows the site's configuration, and runs its tests on this gateway. */
@NullMarked
package io.usher.node.gateway.site;

import org.jspecify.annotations.NullMarked;
