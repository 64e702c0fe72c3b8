@NullMarked
package io.usher.node.notice;

import org.jspecify.annotations.NullMarked;
