/** The command {@code usher watch}, and the lines that it prints. */
@NullMarked
package io.usher.node.cli.watch;

import org.jspecify.annotations.NullMarked;
