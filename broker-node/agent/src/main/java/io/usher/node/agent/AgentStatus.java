package io.usher.node.agent;

import java.util.Optional;

/**
 * The state of an agent, for people and tests.
 *
 * @param broker the broker that answers it at present
 * @param incarnation its present registration
 * @param leaseHeld whether users may be admitted
 * @param sessions sessions on the host, including those whose user is arriving
 */
public record AgentStatus(Optional<String> broker, Optional<String> incarnation, boolean leaseHeld, int sessions) {}
