/** Tests of NLA, and a host for the tests of other modules. */
@NullMarked
package io.usher.node.nla;

import org.jspecify.annotations.NullMarked;
