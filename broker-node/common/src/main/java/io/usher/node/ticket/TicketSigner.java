package io.usher.node.ticket;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;

/**
 * Signs tickets with one broker's key, when it has no key of the host to seal them with: it may not have applied the
 * host's registration yet. A signature takes about a millisecond, so do not call this on an event loop or on the state
 * machine thread. Thread-safe.
 */
public final class TicketSigner {

    private final KeyId id;
    private final PrivateKey privateKey;

    /** Creates a signer for a broker's key. */
    public TicketSigner(BrokerKey key) {
        this.id = key.id();
        this.privateKey = key.privateKey();
    }

    /**
     * Returns the text of a ticket, at most {@link TicketCodec#MAXIMUM_TEXT_LENGTH} characters of base64url. Ed25519 is
     * deterministic: the same ticket gives the same text every time.
     */
    public String sign(Ticket ticket) {
        byte[] bytes = TicketCodec.signedBytes(ticket, id);
        try {
            Signature signature = Signature.getInstance(BrokerKey.ALGORITHM);
            signature.initSign(privateKey);
            signature.update(bytes);
            return TicketCodec.text(bytes, signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign a ticket with key " + id, e);
        }
    }
}
