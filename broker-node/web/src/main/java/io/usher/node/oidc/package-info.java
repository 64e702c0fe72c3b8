/** OpenID Connect: checks the bearer tokens of callers, and signs people in for the portal. */
@NullMarked
package io.usher.node.oidc;

import org.jspecify.annotations.NullMarked;
