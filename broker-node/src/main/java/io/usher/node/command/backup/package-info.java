/** Backups that include a site's keys, and the command that restores one on a bare machine. */
@NullMarked
package io.usher.node.command.backup;

import org.jspecify.annotations.NullMarked;
