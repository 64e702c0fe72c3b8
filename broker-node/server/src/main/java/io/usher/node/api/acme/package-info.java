/** The ACME challenges that the portals of a site share. */
@NullMarked
package io.usher.node.api.acme;

import org.jspecify.annotations.NullMarked;
