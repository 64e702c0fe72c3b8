/** Options and converters that several commands share, and what a client command needs. */
@NullMarked
package io.usher.node.cli.option;

import org.jspecify.annotations.NullMarked;
