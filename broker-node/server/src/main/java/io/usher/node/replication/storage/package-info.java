/** The broker's storage directory on disk. */
@NullMarked
package io.usher.node.replication.storage;

import org.jspecify.annotations.NullMarked;
