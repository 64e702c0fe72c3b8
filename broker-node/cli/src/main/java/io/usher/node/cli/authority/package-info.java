/** The commands for the site's own CAs. */
@NullMarked
package io.usher.node.cli.authority;

import org.jspecify.annotations.NullMarked;
