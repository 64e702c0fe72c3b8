package io.usher.node.ticket;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import io.usher.node.testing.FuzzTarget;
import java.util.Base64;
import java.util.List;

/** A ticket, which is decoded before its signature is checked. The input is its bytes before Base64. */
class TicketFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() {
        LogPosition position = new LogPosition(300, 1);
        Ticket ticket = new Ticket(
                new Fence(position),
                new SessionId(position),
                new LogTime(1_800_000_000_000L),
                new HostIncarnation(position),
                Fingerprint.of("h1"),
                Fingerprint.of("alice"));
        return List.of(Base64.getUrlDecoder().decode(new TicketSigner(BrokerKey.ephemeral()).sign(ticket)));
    }

    @Override
    protected boolean accepts(byte[] input) {
        return TicketCodec.decode(Base64.getUrlEncoder().withoutPadding().encodeToString(input))
                instanceof TicketDecoding.Decoded;
    }
}
