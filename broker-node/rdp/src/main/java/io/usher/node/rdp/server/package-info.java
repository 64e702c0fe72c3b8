/**
 * The RDP server of a GNOME host: a process without privileges that takes a client's logon, and then joins the client
 * to the gnome-remote-desktop of its user. Section numbers are those of MS-RDPBCGR.
 */
@NullMarked
package io.usher.node.rdp.server;

import org.jspecify.annotations.NullMarked;
