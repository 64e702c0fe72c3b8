/** Notifies administrators of problems, by a webhook or a script. */
@NullMarked
package io.usher.node.notice;

import org.jspecify.annotations.NullMarked;
