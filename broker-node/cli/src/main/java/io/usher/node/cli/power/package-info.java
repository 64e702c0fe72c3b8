/** The commands and options for the machines of hosts. */
@NullMarked
package io.usher.node.cli.power;

import org.jspecify.annotations.NullMarked;
