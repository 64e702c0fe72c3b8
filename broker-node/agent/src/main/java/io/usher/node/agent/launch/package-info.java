/** Opens resources in xrdp sessions through the session helper, and learns from it what runs there. */
@NullMarked
package io.usher.node.agent.launch;

import org.jspecify.annotations.NullMarked;
