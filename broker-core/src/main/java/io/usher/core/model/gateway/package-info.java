/** The gateways of a site, as they report themselves, and their ACME challenges. */
@NullMarked
package io.usher.core.model.gateway;

import org.jspecify.annotations.NullMarked;
