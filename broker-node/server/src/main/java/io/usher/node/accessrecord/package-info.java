/**
 * The access record: who signed in, failed, and used what. Each broker derives the same events from the log and keeps
 * them in files beside it, outside the replicated state.
 */
@NullMarked
package io.usher.node.accessrecord;

import org.jspecify.annotations.NullMarked;
