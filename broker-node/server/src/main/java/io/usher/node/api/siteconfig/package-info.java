/** The API for the site's configuration: reading, changing and testing it. */
@NullMarked
package io.usher.node.api.siteconfig;

import org.jspecify.annotations.NullMarked;
