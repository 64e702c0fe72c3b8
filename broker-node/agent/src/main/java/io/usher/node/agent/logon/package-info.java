/** What an agent does for portals: checks passwords with PAM, and prepares logons to its session host. */
@NullMarked
package io.usher.node.agent.logon;

import org.jspecify.annotations.NullMarked;
