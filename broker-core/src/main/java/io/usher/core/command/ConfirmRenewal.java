package io.usher.core.command;

import io.usher.core.model.authority.RenewedKey;

/** Says that a holder has stored the new CA and a certificate from it. */
public record ConfirmRenewal(RenewedKey key) implements Command {

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
