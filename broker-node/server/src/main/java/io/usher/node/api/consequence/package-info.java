/** What a change does to people, their data and the site's protection: pure functions of the state and its events. */
@NullMarked
package io.usher.node.api.consequence;

import org.jspecify.annotations.NullMarked;
