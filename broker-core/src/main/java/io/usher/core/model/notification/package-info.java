/** Notification rules, and the notifications that they raised. */
@NullMarked
package io.usher.core.model.notification;

import org.jspecify.annotations.NullMarked;
