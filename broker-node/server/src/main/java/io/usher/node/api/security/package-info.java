/** The security settings of the site in the API, and warnings about weak ones. */
@NullMarked
package io.usher.node.api.security;

import org.jspecify.annotations.NullMarked;
