package io.usher.node.primary;

import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records when each host was last heard in this term, and which hosts are being declared lost. A host that is seen for
 * the first time, because the term begins or its agent registered, counts as heard at that moment: a full grace period.
 * Hosts that were up when the term began are awaited until their agents are heard, which may take longer after an
 * outage.
 *
 * <p>Not thread-safe.
 */
final class SilenceRecord {

    /**
     * The record of one host.
     *
     * @param heard when it was last heard
     * @param lostAfter the longest time after which its lease can be over: of the settings in force when its lease was
     *     renewed, be it by a former primary, or of those in force now
     * @param isAwaited whether it was up when this broker began to listen, and was not heard since
     */
    private record Contact(HostIncarnation incarnation, long heard, Duration lostAfter, boolean isAwaited) {

        static Contact begins(HostIncarnation incarnation, long now, boolean isAwaited) {
            return new Contact(incarnation, now, Duration.ZERO, isAwaited);
        }

        /**
         * The same record. If this broker has given the host no lease, it may have one from a former primary, which
         * counts too.
         */
        Contact leasedBefore(Duration formerLostAfter) {
            return lostAfter.isZero() ? new Contact(incarnation, heard, formerLostAfter, isAwaited) : this;
        }

        Contact heardAt(long now) {
            return new Contact(incarnation, now, lostAfter, false);
        }

        Contact renewedUnder(SiteSettings settings) {
            return new Contact(incarnation, heard, settings.lostAfter(), isAwaited);
        }

        /**
         * Adds the pause to the time of the last sign of life, but never beyond now: otherwise a host that was heard
         * since the pause could be silent for that much longer before it is declared lost.
         */
        Contact forgiven(Duration pause, boolean isAwaitedAgain, long now) {
            long later = heard + pause.toNanos();
            return new Contact(incarnation, later - now > 0 ? now : later, lostAfter, isAwaited || isAwaitedAgain);
        }
    }

    /** A host that was silent for too long. */
    record Silent(HostId host, HostIncarnation incarnation, Duration silence) {}

    private final Map<HostId, Contact> contacts = new HashMap<>();
    /** Hosts that are being declared lost, until the result is certain. */
    private final Map<HostId, Silent> beingDeclaredLost = new HashMap<>();
    /** Those of them without a command in flight, because the result of the last one is unknown. */
    private final Map<HostId, Silent> undecided = new HashMap<>();

    /**
     * Records a sign of life.
     *
     * @return whether the agent was awaited
     */
    boolean heard(HostId host, HostIncarnation incarnation, long now) {
        Contact contact = contacts.get(host);
        if (contact == null || contact.incarnation().compareTo(incarnation) < 0) {
            contacts.put(host, Contact.begins(incarnation, now, false));
            return false;
        }
        if (!contact.incarnation().equals(incarnation)) {
            return false;
        }
        contacts.put(host, contact.heardAt(now));
        return contact.isAwaited();
    }

    /**
     * Begins the term: hosts that are up and were not heard yet are awaited.
     *
     * @param lostAfter the longest time after which a lease that a former primary gave can be over
     */
    void await(Collection<Host> hosts, Duration lostAfter, long now) {
        for (Host host : hosts) {
            if (host.isUp()) {
                Contact contact = contactOf(host, true, now);
                contacts.put(host.id(), contact.leasedBefore(lostAfter));
            }
        }
    }

    /** Whether there are hosts that may be alive and were not heard yet. */
    boolean isAnyAwaited() {
        return contacts.values().stream().anyMatch(Contact::isAwaited);
    }

    /** The lease of a host was renewed under these settings. */
    void renewed(HostId host, HostIncarnation incarnation, SiteSettings settings) {
        contacts.computeIfPresent(
                host,
                (id, contact) -> contact.incarnation().equals(incarnation) ? contact.renewedUnder(settings) : contact);
    }

    /** Returns for how long a host has been silent; zero for one that this term has not seen. */
    Duration silenceOf(HostId host, HostIncarnation incarnation, long now) {
        Contact contact = contacts.get(host);
        return contact != null && contact.incarnation().equals(incarnation)
                ? Duration.ofNanos(now - contact.heard())
                : Duration.ZERO;
    }

    boolean isCondemned(HostId host, HostIncarnation incarnation) {
        Silent silent = beingDeclaredLost.get(host);
        return silent != null && silent.incarnation().equals(incarnation);
    }

    /** Ends the declaration of a host as lost, since its result is certain. */
    void settle(Silent silent) {
        beingDeclaredLost.remove(silent.host(), silent);
    }

    /** The result of the command that declares the host lost is unknown; another command will show it. */
    void doubt(Silent silent) {
        undecided.put(silent.host(), silent);
    }

    /**
     * Subtracts time in which this broker may have missed signs of life from the silence of every host.
     *
     * @param isLong whether agents may have left it meanwhile: then they are awaited again
     */
    void forgive(Duration pause, boolean isLong, long now) {
        contacts.replaceAll((host, contact) -> contact.forgiven(pause, isLong, now));
    }

    /**
     * Finds hosts that were silent for too long, and marks them as being declared lost: until the result is certain
     * they get no lease, even if they are heard again.
     *
     * @param hosts every host of the site
     * @param sparesAwaited whether those that are awaited may well be alive
     * @param max how many to find at a time
     */
    List<Silent> condemn(Collection<Host> hosts, SiteSettings settings, boolean sparesAwaited, long now, int max) {
        List<Silent> found = new ArrayList<>(undecided.values());
        undecided.clear();
        Set<HostId> up = new HashSet<>();
        for (Host host : hosts) {
            if (!host.isUp()) {
                continue;
            }
            up.add(host.id());
            Contact contact = contactOf(host, false, now);
            Duration silence = Duration.ofNanos(now - contact.heard());
            boolean isSilent = silence.compareTo(settings.lostAfter()) > 0
                    && silence.compareTo(contact.lostAfter()) > 0
                    && !(contact.isAwaited() && sparesAwaited);
            if (isSilent && found.size() < max && !isCondemned(host.id(), host.incarnation())) {
                Silent silent = new Silent(host.id(), host.incarnation(), silence);
                beingDeclaredLost.put(host.id(), silent);
                found.add(silent);
            }
        }
        contacts.keySet().retainAll(up);
        return found;
    }

    private Contact contactOf(Host host, boolean isAwaited, long now) {
        Contact contact = contacts.get(host.id());
        // A ping of a newer incarnation has overtaken the state that is examined here.
        if (contact == null || contact.incarnation().compareTo(host.incarnation()) < 0) {
            contact = Contact.begins(host.incarnation(), now, isAwaited);
            contacts.put(host.id(), contact);
        }
        return contact;
    }
}
