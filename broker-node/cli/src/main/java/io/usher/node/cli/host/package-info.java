/** Commands for pools and hosts. */
@NullMarked
package io.usher.node.cli.host;

import org.jspecify.annotations.NullMarked;
