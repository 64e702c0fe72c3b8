/** Commands that work on this machine: servers, configurations, certificates. */
@NullMarked
package io.usher.node.command.local;

import org.jspecify.annotations.NullMarked;
