/** Relays a desktop to a browser tab: RDP inside a WebSocket on one side, RDP inside TLS on the other. */
@NullMarked
package io.usher.node.gateway.portal.rdp;

import org.jspecify.annotations.NullMarked;
