/** The port of the API: routes to sites, limits, health. */
@NullMarked
package io.usher.node.api.server;

import org.jspecify.annotations.NullMarked;
