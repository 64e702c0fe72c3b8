/** The format of backups with keys, and the backups that a broker takes on a schedule. */
@NullMarked
package io.usher.node.backup;

import org.jspecify.annotations.NullMarked;
