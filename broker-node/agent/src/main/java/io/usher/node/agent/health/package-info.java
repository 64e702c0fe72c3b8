/** Checks that what a logon needs works on this host. */
@NullMarked
package io.usher.node.agent.health;

import org.jspecify.annotations.NullMarked;
