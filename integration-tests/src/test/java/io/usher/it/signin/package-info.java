/** Signing in against real servers: OpenLDAP, Samba, nginx and hosts that require NLA. */
@NullMarked
package io.usher.it.signin;

import org.jspecify.annotations.NullMarked;
