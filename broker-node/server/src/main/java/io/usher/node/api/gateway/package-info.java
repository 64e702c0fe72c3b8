/** The list of gateways in the API. */
@NullMarked
package io.usher.node.api.gateway;

import org.jspecify.annotations.NullMarked;
