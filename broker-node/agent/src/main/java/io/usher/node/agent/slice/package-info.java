/** What users run on a host, as systemd groups it: their limits, their usage, and what a session leaves behind. */
@NullMarked
package io.usher.node.agent.slice;

import org.jspecify.annotations.NullMarked;
