/** Settings of a whole site: read, compared, changed together, and written as a file. */
@NullMarked
package io.usher.node.cli.settings;

import org.jspecify.annotations.NullMarked;
