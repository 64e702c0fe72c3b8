package io.usher.node.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The example of docs/reference/ticket-format.md, which was computed from the text of that page without this code. */
class TicketFormatTest {

    private static final String SEED = "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60";
    private static final String BROKER_KEY =
            "302a300506032b6570032100d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a";
    private static final String INSTANCE = "MCowBQYDK2VuAyEAj0DFrbaPJWJK5bIU6nZ6bslNgp09e14a0bpvPiE4KF8=";
    private static final String TEXT = "Agbj_Y_nJAOgHwCunqbltzMRyAFKF5asSTUl_yvYBsl_DgCvl9hxUMmNynDLnQZbfpJfEw";

    private static final Ticket TICKET = new Ticket(
            new Fence(new LogPosition(4711, 3)),
            new SessionId(new LogPosition(4000, 0)),
            new LogTime(1_767_323_045_678L),
            new HostIncarnation(new LogPosition(17, 200)),
            Fingerprint.of("host-1"),
            Fingerprint.of("alice"));

    @Test
    void sealsTheExampleAsSpecified() throws GeneralSecurityException {
        HexFormat hex = HexFormat.of();
        PublicKey broker = BrokerKey.decodePublicKey(hex.parseHex(BROKER_KEY));
        PrivateKey own = KeyFactory.getInstance(BrokerKey.ALGORITHM)
                .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, hex.parseHex(SEED)));

        TicketSeal seal = TicketSeal.between(
                        new TicketSeal.Parties(broker, INSTANCE, TICKET.incarnation()),
                        KeyExchange.counterpart(own),
                        HostKey.decode(INSTANCE).orElseThrow())
                .orElseThrow();

        assertThat(seal.seal(TICKET)).isEqualTo(TEXT);
    }
}
