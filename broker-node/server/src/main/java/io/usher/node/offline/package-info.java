/** Works on the files of a stopped broker: backups and recovery. */
@NullMarked
package io.usher.node.offline;

import org.jspecify.annotations.NullMarked;
