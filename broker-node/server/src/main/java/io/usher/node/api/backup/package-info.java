/** Starting scheduled backups, and their status and warnings. */
@NullMarked
package io.usher.node.api.backup;

import org.jspecify.annotations.NullMarked;
