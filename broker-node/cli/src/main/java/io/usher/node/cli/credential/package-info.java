/** The commands for the credentials of programs. */
@NullMarked
package io.usher.node.cli.credential;

import org.jspecify.annotations.NullMarked;
