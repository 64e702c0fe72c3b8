/** Signing in: what the command line remembers of a site and of the person who uses it. */
@NullMarked
package io.usher.node.cli.login;

import org.jspecify.annotations.NullMarked;
