package io.usher.node.agent;

import io.usher.node.agent.launch.HelperSetup;

/**
 * A host whose sessions xrdp runs: one for each user, in which a session helper can open resources.
 *
 * @param helper tells whether the helper is installed
 * @param hasDoor whether clients arrive at the agent, which otherwise cannot know what they ask for
 */
public record XrdpHost(HelperSetup helper, boolean hasDoor) {}
