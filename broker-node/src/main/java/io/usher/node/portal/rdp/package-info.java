/** The way of a desktop into a browser tab: RDP inside a WebSocket on one side, RDP inside TLS on the other. */
@NullMarked
package io.usher.node.portal.rdp;

import org.jspecify.annotations.NullMarked;
