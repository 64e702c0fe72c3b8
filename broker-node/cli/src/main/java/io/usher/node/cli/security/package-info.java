/** The commands for the security settings of a site. */
@NullMarked
package io.usher.node.cli.security;

import org.jspecify.annotations.NullMarked;
