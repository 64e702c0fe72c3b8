/** The rules for gateways and their ACME challenges. */
@NullMarked
package io.usher.core.decide.gateway;

import org.jspecify.annotations.NullMarked;
