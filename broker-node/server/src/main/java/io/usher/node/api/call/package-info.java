/** What every call goes through: deadline, request id, page, update mask, ticket. */
@NullMarked
package io.usher.node.api.call;

import org.jspecify.annotations.NullMarked;
