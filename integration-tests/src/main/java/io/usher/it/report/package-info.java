/** Measures the access record: reports over a year, and what writing it costs. */
@NullMarked
package io.usher.it.report;

import org.jspecify.annotations.NullMarked;
