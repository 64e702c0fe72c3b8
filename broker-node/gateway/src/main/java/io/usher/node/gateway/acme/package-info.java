/** The portal's certificate from an ACME CA: ordering, renewal, and the challenges that all portals answer. */
@NullMarked
package io.usher.node.gateway.acme;

import org.jspecify.annotations.NullMarked;
