/** Commands that set up this machine as a broker, a host or a gateway: configuration, service, xrdp. */
@NullMarked
package io.usher.node.command.setup;

import org.jspecify.annotations.NullMarked;
