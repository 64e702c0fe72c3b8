/** Finds the applications that are installed on this host, with their commands and icons. */
@NullMarked
package io.usher.node.agent.catalog;

import org.jspecify.annotations.NullMarked;
