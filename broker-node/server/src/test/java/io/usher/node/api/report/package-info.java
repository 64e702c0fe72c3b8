/** Tests of reports. */
@NullMarked
package io.usher.node.api.report;

import org.jspecify.annotations.NullMarked;
