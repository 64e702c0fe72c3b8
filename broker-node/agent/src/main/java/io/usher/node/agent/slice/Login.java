package io.usher.node.agent.slice;

/**
 * A session of systemd-logind.
 *
 * @param startTicks start of its first process, after boot
 */
record Login(long uid, String id, long startTicks) {}
