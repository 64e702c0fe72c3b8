/** How each kind of object reads in a table. */
@NullMarked
package io.usher.node.cli.output.table;

import org.jspecify.annotations.NullMarked;
