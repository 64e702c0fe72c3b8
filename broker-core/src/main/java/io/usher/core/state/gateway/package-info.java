/** The tables of gateways and their ACME challenges. */
@NullMarked
package io.usher.core.state.gateway;

import org.jspecify.annotations.NullMarked;
