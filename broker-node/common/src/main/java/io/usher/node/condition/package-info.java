/** The problems of a site that need an administrator, as brokers and gateways describe them. */
@NullMarked
package io.usher.node.condition;

import org.jspecify.annotations.NullMarked;
