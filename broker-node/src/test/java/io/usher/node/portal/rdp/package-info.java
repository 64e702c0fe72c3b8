@NullMarked
package io.usher.node.portal.rdp;

import org.jspecify.annotations.NullMarked;
