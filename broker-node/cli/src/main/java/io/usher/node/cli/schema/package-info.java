/** Reads and writes the values of settings, and derives their options, from the declarations in the proto files. */
@NullMarked
package io.usher.node.cli.schema;

import org.jspecify.annotations.NullMarked;
