package io.usher.node.config.option;

/**
 * A configuration that has been read and is valid.
 *
 * @param config the configuration
 * @param settings each of its values and where it comes from
 */
public record Loaded<C>(C config, Settings settings) {}
