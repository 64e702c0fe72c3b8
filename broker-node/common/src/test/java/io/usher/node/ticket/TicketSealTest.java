package io.usher.node.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.Registration;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TicketSealTest {
    private static final LogTime NOW = new LogTime(1_767_323_045_000L);
    private static final HostIncarnation INCARNATION = new HostIncarnation(new LogPosition(10, 0));
    private static final BrokerKey BROKER = BrokerKey.ephemeral();
    private static final HostKey HOST = HostKey.generate();
    private static final TicketSeal SEAL = seal(BROKER, HOST.instance());

    private final TicketVerifier verifier = new TicketVerifier(new HostId("host-1"), HOST);

    @BeforeEach
    void registerHost() {
        verifier.trust(List.of(BROKER.publicKey()));
        verifier.registered(INCARNATION);
    }

    @Test
    void aHostTakesASealedTicketOnce() {
        String text = SEAL.seal(ticket("host-1", INCARNATION));

        assertThat(verifier.redeem(text, NOW))
                .isEqualTo(new TicketVerdict.Accepted(ticket("host-1", INCARNATION), false));
        assertRefused(text, TicketRefusal.ALREADY_USED);
    }

    @Test
    void refusesATicketForAnotherHostWhateverItSays() {
        TicketSeal ofAnother = seal(BROKER, HostKey.generate().instance());

        assertRefused(ofAnother.seal(ticket("host-2", INCARNATION)), TicketRefusal.OTHER_HOST);
        assertRefused(ofAnother.seal(ticket("host-1", INCARNATION)), TicketRefusal.BAD_SIGNATURE);
    }

    @Test
    void refusesATicketForAnotherRegistrationWhateverItSays() {
        HostIncarnation next = new HostIncarnation(new LogPosition(11, 0));

        assertRefused(SEAL.seal(ticket("host-1", next)), TicketRefusal.OTHER_INCARNATION);
        verifier.registered(next);
        assertRefused(SEAL.seal(ticket("host-1", next)), TicketRefusal.BAD_SIGNATURE);
    }

    @Test
    void refusesASealOfAnotherBroker() {
        BrokerKey other = BrokerKey.ephemeral();
        String text = seal(other, HOST.instance()).seal(ticket("host-1", INCARNATION));

        assertRefused(text, TicketRefusal.UNKNOWN_KEY);
        verifier.trust(List.of(BROKER.publicKey(), other.publicKey()));
        assertThat(verifier.redeem(text, NOW)).isInstanceOf(TicketVerdict.Accepted.class);
    }

    @Test
    void refusesEveryTicketWithOneBitChanged() {
        byte[] good = Base64.getUrlDecoder().decode(SEAL.seal(ticket("host-1", INCARNATION)));
        for (int bit = 0; bit < good.length * 8; bit++) {
            byte[] forged = good.clone();
            forged[bit / 8] ^= (byte) (1 << (bit % 8));

            assertThat(verifier.redeem(Base64.getUrlEncoder().withoutPadding().encodeToString(forged), NOW))
                    .as("bit %d", bit)
                    .isInstanceOf(TicketVerdict.Refused.class);
        }
    }

    @Test
    void isShorterThanASignedTicket() {
        Ticket ticket = ticket("host-1", INCARNATION);

        assertThat(SEAL.seal(ticket))
                .hasSize(new TicketSigner(BROKER).sign(ticket).length() - 64);
    }

    @Test
    void thereIsNoneForAnAgentOfTheReleaseBefore() {
        String instance = UUID.randomUUID().toString();

        assertThat(BROKER.sealFor(new Registration(INCARNATION, instance, "host-1:3389")))
                .isEmpty();
        assertThatCode(() -> HostKey.requireSafe(instance)).doesNotThrowAnyException();
        assertThatCode(() -> HostKey.requireSafe(HOST.instance())).doesNotThrowAnyException();
    }

    /** All points of low order, and further ways to write them. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0000000000000000000000000000000000000000000000000000000000000000",
                "0100000000000000000000000000000000000000000000000000000000000000",
                "e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800",
                "5f9c95bca3508c24b1d0b1559c83ef5b04445cc4581c8e86d8224eddd09f1157",
                "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
                "edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
                "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
                "0000000000000000000000000000000000000000000000000000000000000080"
            })
    void thereIsNoneForAKeyWithWhichEverybodyAgrees(String key) {
        String instance = Base64.getEncoder().encodeToString(HexFormat.of().parseHex("302a300506032b656e032100" + key));

        assertThat(BROKER.sealFor(new Registration(INCARNATION, instance, "host-1:3389")))
                .isEmpty();
        assertThatThrownBy(() -> HostKey.requireSafe(instance))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("low order");
    }

    private static TicketSeal seal(BrokerKey broker, String instance) {
        return broker.sealFor(new Registration(INCARNATION, instance, "host-1:3389"))
                .orElseThrow();
    }

    private static Ticket ticket(String host, HostIncarnation incarnation) {
        return new Ticket(
                new Fence(new LogPosition(100, 0)),
                new SessionId(new LogPosition(100, 0)),
                NOW.plus(Duration.ofSeconds(30)),
                incarnation,
                Fingerprint.of(host),
                Fingerprint.of("alice"));
    }

    private void assertRefused(String text, TicketRefusal refusal) {
        assertThat(verifier.redeem(text, NOW)).isEqualTo(new TicketVerdict.Refused(refusal));
    }
}
