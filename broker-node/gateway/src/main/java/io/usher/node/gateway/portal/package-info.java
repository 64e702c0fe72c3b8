/**
 * The portal of a gateway: people sign in with a browser, see their desktops and applications and work in the tab, and
 * staff reach the console. A portal keeps nothing of a person: the site has the sign-in and the browser the rest, so
 * that any gateway can serve the next request.
 */
@NullMarked
package io.usher.node.gateway.portal;

import org.jspecify.annotations.NullMarked;
