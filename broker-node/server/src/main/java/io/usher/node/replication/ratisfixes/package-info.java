/**
 * Workarounds for defects of Ratis 3.3. Each class names the behaviour and the test that shows when it can be removed.
 */
@NullMarked
package io.usher.node.replication.ratisfixes;

import org.jspecify.annotations.NullMarked;
