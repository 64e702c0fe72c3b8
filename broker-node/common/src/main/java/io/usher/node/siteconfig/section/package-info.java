/** The sections of the site's configuration, one class each. */
@NullMarked
package io.usher.node.siteconfig.section;

import org.jspecify.annotations.NullMarked;
