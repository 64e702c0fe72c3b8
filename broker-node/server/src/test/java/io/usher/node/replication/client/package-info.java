@NullMarked
package io.usher.node.replication.client;

import org.jspecify.annotations.NullMarked;
