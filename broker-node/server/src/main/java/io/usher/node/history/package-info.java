/** The recent sessions, load and logon time, which each broker samples into its own memory. */
@NullMarked
package io.usher.node.history;

import org.jspecify.annotations.NullMarked;
