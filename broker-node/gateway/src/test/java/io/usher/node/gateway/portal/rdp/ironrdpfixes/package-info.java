@NullMarked
package io.usher.node.gateway.portal.rdp.ironrdpfixes;

import org.jspecify.annotations.NullMarked;
