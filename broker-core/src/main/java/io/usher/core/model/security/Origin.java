package io.usher.core.model.security;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * The identity and address of a command's caller, as established by the broker that received it.
 *
 * @param identity authenticated name, prefixed with its kind
 * @param roles of the caller at that time, in order
 * @param address network address of the caller; empty where the connection showed none
 * @param broker the broker that received the command
 * @param reverts position of the change that this one reverts
 */
public record Origin(
        String identity, List<Role> roles, String address, BrokerId broker, Optional<LogPosition> reverts) {

    /** Longest name in characters: a kind and the longest name of a certificate. */
    public static final int MAX_IDENTITY = 280;

    private static final int MAX_ADDRESS = 64;

    public Origin {
        roles = List.copyOf(roles);
        Identifier.requireText("identity", identity, MAX_IDENTITY);
        Identifier.requireText("address", address, MAX_ADDRESS);
    }

    /** The origin of a change that reverts no other. */
    public Origin(String identity, List<Role> roles, String address, BrokerId broker) {
        this(identity, roles, address, broker, Optional.empty());
    }

    /** The origin of a change that reverts another one. */
    public Origin reverting(LogPosition change) {
        return new Origin(identity, roles, address, broker, Optional.of(change));
    }
}
