/** Users, groups and roles, and how people, machines and programs authenticate. */
@NullMarked
package io.usher.core.model.security;

import org.jspecify.annotations.NullMarked;
