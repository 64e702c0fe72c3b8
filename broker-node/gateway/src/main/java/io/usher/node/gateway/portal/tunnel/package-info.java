/** RD Gateway (MS-TSGU over HTTP): tunnels that carry the RDP of native clients through the portal's port. */
@NullMarked
package io.usher.node.gateway.portal.tunnel;

import org.jspecify.annotations.NullMarked;
