package io.usher.core.command;

import io.usher.core.model.authority.NewAuthorities;

/** Names the CAs that the primary has created. A primary that lacks their keys names others, while none is in use. */
public record ProposeAuthorities(NewAuthorities authorities) implements Command {

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
