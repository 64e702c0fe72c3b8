/**
 * Listeners for RDP connections. Each reads the first packet, asks a router where the client goes, and splices the
 * connection to that host. The listener of an agent requires a ticket and leads to the session host behind it; that of
 * a gateway requires only a name, and leads to the host that the brokers assign.
 */
@NullMarked
package io.usher.node.rdp;

import org.jspecify.annotations.NullMarked;
