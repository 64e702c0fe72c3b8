/** Checks names and passwords with a directory, LDAP or Active Directory, and reads people's groups there. */
@NullMarked
package io.usher.node.gateway.directory;

import org.jspecify.annotations.NullMarked;
