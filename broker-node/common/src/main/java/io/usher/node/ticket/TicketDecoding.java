package io.usher.node.ticket;

import java.util.Arrays;

/** The result of decoding a text: a ticket whose signature or seal is still to be checked, or the fault found. */
public sealed interface TicketDecoding {
    /** A well-formed ticket. Nothing in it may be trusted before its signature or seal was checked. */
    final class Decoded implements TicketDecoding {
        private final Ticket ticket;
        private final KeyId key;
        private final boolean isSealed;
        private final byte[] signedBytes;
        private final byte[] signature;

        Decoded(Ticket ticket, KeyId key, boolean isSealed, byte[] signedBytes, byte[] signature) {
            this.ticket = ticket;
            this.key = key;
            this.isSealed = isSealed;
            this.signedBytes = Arrays.copyOf(signedBytes, signedBytes.length);
            this.signature = Arrays.copyOf(signature, signature.length);
        }

        /** Returns the ticket as claimed. */
        public Ticket ticket() {
            return ticket;
        }

        /** Returns the id of the key that the ticket claims to be signed or sealed with. */
        public KeyId key() {
            return key;
        }

        /** Whether it has a seal in place of a signature. */
        boolean isSealed() {
            return isSealed;
        }

        byte[] signedBytes() {
            return Arrays.copyOf(signedBytes, signedBytes.length);
        }

        byte[] signature() {
            return Arrays.copyOf(signature, signature.length);
        }
    }

    /**
     * A text that is no ticket.
     *
     * @param fault what was wrong; never holds the text itself
     */
    record Malformed(Fault fault) implements TicketDecoding {}

    /** Why a text is no ticket. */
    enum Fault {
        /** Longer or shorter than any ticket. */
        LENGTH,
        /** Not base64url without padding in its one canonical form. */
        ALPHABET,
        /** A version that this release does not know. */
        VERSION,
        /** Fields cut short, numbers out of range or not in their shortest form, or bytes left over. */
        FIELDS
    }
}
