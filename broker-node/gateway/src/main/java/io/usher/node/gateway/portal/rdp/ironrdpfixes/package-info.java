/**
 * The gateway's workarounds for IronRDP's web client 0.7.0, as edits of the packets that it sends. Each names its
 * defect, and says when it can go. Those of the page are in {@code pages/ironrdp}.
 *
 * <p>All methods throw {@link java.lang.IndexOutOfBoundsException} if a packet does not match its length fields.
 */
@NullMarked
package io.usher.node.gateway.portal.rdp.ironrdpfixes;

import org.jspecify.annotations.NullMarked;
