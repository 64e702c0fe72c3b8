/** What all routes of the portal share: the rules for browsers, reading a request, and replies. */
@NullMarked
package io.usher.node.gateway.portal.http;

import org.jspecify.annotations.NullMarked;
