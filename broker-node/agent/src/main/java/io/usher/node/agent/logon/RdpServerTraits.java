package io.usher.node.agent.logon;

import io.usher.proto.v1.PrepareLogonResponse;
import java.io.IOException;

/** What the RDP server on this machine can do, and whom it admits. Portals ask first, and tell the user. */
public interface RdpServerTraits {

    void describe(PrepareLogonResponse.Builder logon) throws IOException;

    /** Whether it has no rule of its own against an account. */
    default boolean admits(Accounts.Account account, Accounts accounts) throws IOException {
        return true;
    }
}
