/** How the keys of the site's configuration are declared, validated and read. */
@NullMarked
package io.usher.node.siteconfig;

import org.jspecify.annotations.NullMarked;
