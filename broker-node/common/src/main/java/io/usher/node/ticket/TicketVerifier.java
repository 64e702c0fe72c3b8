package io.usher.node.ticket;

import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks tickets on a host, without asking a broker.
 *
 * <p>It remembers redeemed tickets until they have expired, and the highest fence of each session for as long as an
 * older ticket of that session could still be valid. Its time never goes back: a ticket that was forgotten as expired
 * stays expired, even if the host later learns that log time is earlier than it could have been. Only a new
 * incarnation, or a recovered or restored site, resets that time. This memory need not survive a restart: a restarted
 * host registers again, and its new incarnation accepts none of the earlier tickets. Safe for use by several threads.
 */
public final class TicketVerifier {
    /** Longest life of a ticket, which bounds how long tickets and fences are remembered. */
    public static final Duration MAXIMUM_LIFETIME = Duration.ofSeconds(60);

    /** How far a primary's clock may be ahead of the log time that the host knows: it may jump after an election. */
    private static final Duration AHEAD = Duration.ofSeconds(5);

    /** Tickets remembered at most. Further ones are refused until some have expired. */
    public static final int MAXIMUM_REMEMBERED = 100_000;

    private final Fingerprint host;
    private final HostKey hostKey;
    private final int maximumRemembered;
    private final Map<Fence, LogTime> usedUntil = new HashMap<>();
    private final Map<SessionId, Fence> fenceOfSession = new HashMap<>();
    private final Map<SessionId, LogTime> fenceUntil = new HashMap<>();

    /** For the present incarnation, by the key of a broker. Deriving one takes longer than the rest of a logon. */
    private final Map<PublicKey, Optional<TicketSeal>> seals = new HashMap<>();

    private Map<KeyId, PublicKey> keys = Map.of();
    private Optional<HostIncarnation> incarnation = Optional.empty();
    private LogTime now = LogTime.ZERO;

    /** Creates a verifier that accepts no ticket until it knows keys and its incarnation. */
    public TicketVerifier(HostId hostId, HostKey hostKey) {
        this(hostId, hostKey, MAXIMUM_REMEMBERED);
    }

    TicketVerifier(HostId hostId, HostKey hostKey, int maximumRemembered) {
        this.host = Fingerprint.of(hostId.value());
        this.hostKey = hostKey;
        this.maximumRemembered = maximumRemembered;
    }

    /**
     * Replaces the public keys of the site's brokers. When none of the previous keys is among them, the site was
     * recovered or restored from a backup, and its log time may be earlier; earlier tickets are then worthless.
     *
     * @return whether the site was recovered or restored
     */
    public synchronized boolean trust(Collection<PublicKey> brokerKeys) {
        Map<KeyId, PublicKey> byId = new HashMap<>();
        brokerKeys.forEach(key -> byId.put(KeyId.of(key), key));
        boolean isOtherSite = !keys.isEmpty() && Collections.disjoint(keys.keySet(), byId.keySet());
        if (isOtherSite) {
            now = LogTime.ZERO;
        }
        keys = Map.copyOf(byId);
        seals.keySet().retainAll(brokerKeys);
        return isOtherSite;
    }

    /** Accepts only tickets for this registration from now on. */
    public synchronized void registered(HostIncarnation newIncarnation) {
        if (!incarnation.equals(Optional.of(newIncarnation))) {
            incarnation = Optional.of(newIncarnation);
            // Log time may have been set back, and all earlier tickets are void.
            now = LogTime.ZERO;
            seals.clear();
            usedUntil.clear();
            fenceOfSession.clear();
            fenceUntil.clear();
        }
    }

    /**
     * Checks a ticket and, if it is valid, uses it up.
     *
     * @param text the text that the client sent, unchecked
     * @param latestLogTime the latest log time that the site can have reached by now; the latest value of all calls
     *     counts
     */
    public synchronized TicketVerdict redeem(String text, LogTime latestLogTime) {
        if (!(TicketCodec.decode(text) instanceof TicketDecoding.Decoded decoded)) {
            return refused(TicketRefusal.MALFORMED);
        }
        PublicKey key = keys.get(decoded.key());
        if (key == null) {
            return refused(TicketRefusal.UNKNOWN_KEY);
        }
        Ticket ticket = decoded.ticket();
        // Checked first, since a seal for another registration cannot be verified.
        Optional<TicketRefusal> misdirection = misdirection(ticket);
        if (misdirection.isPresent()) {
            return refused(misdirection.get());
        }
        if (!(decoded.isSealed() ? sealedBy(key, decoded) : signedBy(key, decoded))) {
            return refused(TicketRefusal.BAD_SIGNATURE);
        }
        advance(latestLogTime);
        forgetExpired();
        Optional<TicketRefusal> refusal = refusal(ticket);
        if (refusal.isPresent()) {
            return refused(refusal.get());
        }
        Fence highest = fenceOfSession.get(ticket.session());
        boolean isSuperseded = highest != null && ticket.fence().compareTo(highest) < 0;
        remember(ticket, isSuperseded);
        return new TicketVerdict.Accepted(ticket, isSuperseded);
    }

    /**
     * Whether a ticket may have expired since it was redeemed.
     *
     * @param latestLogTime as in {@link #redeem}
     */
    public synchronized boolean isExpired(Ticket ticket, LogTime latestLogTime) {
        advance(latestLogTime);
        return isOver(ticket.expires());
    }

    /** A ticket that was forgotten at a later time must not be accepted again at an earlier one. */
    private void advance(LogTime latestLogTime) {
        now = now.max(latestLogTime);
    }

    private Optional<TicketRefusal> misdirection(Ticket ticket) {
        if (!ticket.host().equals(host)) {
            return Optional.of(TicketRefusal.OTHER_HOST);
        }
        return incarnation.equals(Optional.of(ticket.incarnation()))
                ? Optional.empty()
                : Optional.of(TicketRefusal.OTHER_INCARNATION);
    }

    private Optional<TicketRefusal> refusal(Ticket ticket) {
        if (isOver(ticket.expires())) {
            return Optional.of(TicketRefusal.EXPIRED);
        }
        if (ticket.expires().isAfter(now.plus(MAXIMUM_LIFETIME).plus(AHEAD))) {
            return Optional.of(TicketRefusal.LIFETIME);
        }
        if (usedUntil.containsKey(ticket.fence())) {
            return Optional.of(TicketRefusal.ALREADY_USED);
        }
        return usedUntil.size() >= maximumRemembered ? Optional.of(TicketRefusal.TOO_MANY) : Optional.empty();
    }

    private void remember(Ticket ticket, boolean isSuperseded) {
        usedUntil.put(ticket.fence(), ticket.expires());
        if (isSuperseded) {
            return;
        }
        fenceOfSession.put(ticket.session(), ticket.fence());
        // An older ticket was issued before this one, so that it expires within one lifetime of this one's expiry.
        fenceUntil.put(ticket.session(), ticket.expires().plus(MAXIMUM_LIFETIME).plus(AHEAD));
    }

    private void forgetExpired() {
        usedUntil.values().removeIf(this::isOver);
        fenceUntil.entrySet().removeIf(entry -> {
            boolean over = isOver(entry.getValue());
            if (over) {
                fenceOfSession.remove(entry.getKey());
            }
            return over;
        });
    }

    /** Whether a time limit may have passed by now. */
    private boolean isOver(LogTime until) {
        return !until.isAfter(now);
    }

    private boolean sealedBy(PublicKey key, TicketDecoding.Decoded decoded) {
        return seals.computeIfAbsent(key, broker -> hostKey.sealOf(broker, incarnation.orElseThrow()))
                .filter(seal -> seal.isOn(decoded))
                .isPresent();
    }

    static boolean signedBy(PublicKey key, TicketDecoding.Decoded decoded) {
        try {
            Signature signature = Signature.getInstance(BrokerKey.ALGORITHM);
            signature.initVerify(key);
            signature.update(decoded.signedBytes());
            return signature.verify(decoded.signature());
        } catch (GeneralSecurityException e) {
            // The JDK throws this for points that are not on the curve: such a signature is invalid.
            return false;
        }
    }

    private static TicketVerdict refused(TicketRefusal refusal) {
        return new TicketVerdict.Refused(refusal);
    }
}
