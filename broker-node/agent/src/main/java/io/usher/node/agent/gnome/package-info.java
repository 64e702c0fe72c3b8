/** Starts and follows the desktops of a host with GNOME on Wayland, where the agent takes the part of xrdp-sesman. */
@NullMarked
package io.usher.node.agent.gnome;

import org.jspecify.annotations.NullMarked;
