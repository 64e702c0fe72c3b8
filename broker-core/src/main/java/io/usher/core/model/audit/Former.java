package io.usher.core.model.audit;

/** An object before a change, kept so that the change can be reverted. */
public interface Former {}
