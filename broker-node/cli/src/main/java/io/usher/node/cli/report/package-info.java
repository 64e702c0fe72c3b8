/** The commands for the access record. */
@NullMarked
package io.usher.node.cli.report;

import org.jspecify.annotations.NullMarked;
