/**
 * The format of log entries, replies and snapshots: conversion between the types of the core and
 * {@code usher.internal.v1}.
 *
 * <p>Records of the core and messages are matched by name, so that a new component needs a field and nothing else; see
 * {@link io.usher.node.replication.codec.Binder}.
 *
 * <p>Every broker must read the same from the same bytes, so nothing here depends on time, locale or hash order.
 */
@NullMarked
package io.usher.node.replication.codec;

import org.jspecify.annotations.NullMarked;
