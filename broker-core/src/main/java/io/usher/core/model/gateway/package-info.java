/** The gateways of a site, as they report themselves. */
@NullMarked
package io.usher.core.model.gateway;

import org.jspecify.annotations.NullMarked;
