/**
 * What get, list, update and delete do for every noun. The requests of the API name their standard fields alike, so a
 * command only says which method it calls and how the result is shown.
 */
@NullMarked
package io.usher.node.cli.verb;

import org.jspecify.annotations.NullMarked;
