package io.usher.node.founding;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * One broker's part in the founding (initial bootstrap) of its site. A Raft group is founded when every broker in its
 * list has the same list and has durably committed to this group. No broker commits to two groups, so a broker with a
 * different configuration or disk cannot help a second group to a majority. The group id is derived from all the disks.
 * Thread-safe.
 */
public final class Founding {

    private final String site;
    private final String self;
    private final List<String> founders;
    private final Ballot ballot;
    private boolean founded;
    private Optional<String> refusal = Optional.empty();
    /** A running group that lists this broker as a member. */
    private Optional<String> missedBy = Optional.empty();

    /**
     * Nothing is agreed yet.
     *
     * @param founders ids of the brokers that the site begins with, this one among them, in order
     */
    public Founding(String site, String self, List<String> founders, Ballot ballot) {
        this.site = site;
        this.self = self;
        this.founders = List.copyOf(founders);
        this.ballot = ballot;
    }

    /** What the others are told. */
    public synchronized Founder self() {
        return new Founder(
                site,
                self,
                founders,
                ballot.origin().orElse(""),
                ballot.storage().toString(),
                promised(),
                founded,
                refusal);
    }

    private String promised() {
        return ballot.promised().map(UUID::toString).orElse("");
    }

    /** Why this broker must not found the site. Never cleared. */
    public synchronized Optional<String> refusal() {
        return refusal;
    }

    /** Whether the group that was promised is founded. */
    public synchronized boolean isFounded() {
        return founded;
    }

    /** A broker describes itself, asked or not. One of another site has an address of this one by mistake. */
    public synchronized void hear(Founder other) {
        if (other.site().equals(site) && refusal.isEmpty() && !founded) {
            refusal = objection(other);
        }
    }

    /** The broker that was asked as one of the founders is another one. */
    public synchronized void mistaken(String expected, String address, Founder found) {
        if (refusal.isEmpty() && !founded) {
            refusal = Optional.of("expected broker " + expected + " of site " + site + " at " + address
                    + ", found broker " + found.id() + " of site " + found.site() + "; correct 'peers'");
        }
    }

    /** Brokers that run a site of this name look for one of theirs at this broker's address. */
    public synchronized void missed(String group) {
        if (!group.equals(promised())) {
            missedBy = Optional.of(group);
        }
    }

    private Optional<String> objection(Founder other) {
        if (other.founded() && !other.group().equals(promised())) {
            return Optional.of("site " + site + " is already running: broker " + other.id()
                    + " serves it with the brokers " + other.founders() + ", but this broker " + self
                    + " is configured to create it with " + founders + ". If that is the intended site, start this"
                    + " broker with --join instead of 'peers', under an id that was never used; if not, stop that"
                    + " broker and empty its storage directory");
        }
        if (!other.founders().equals(founders)) {
            return Optional.of("the brokers disagree on the initial members of site " + site + ": broker " + self
                    + " is configured with " + founders + ", and broker " + other.id() + " with " + other.founders()
                    + ". Give all of them the same 'peers', then start them again");
        }
        if (!other.origin().equals(ballot.origin().orElse(""))) {
            return Optional.of("the brokers disagree on the initial state of site " + site + ": broker " + self
                    + " has " + describe(ballot.origin().orElse("")) + ", and broker " + other.id() + " with "
                    + describe(other.origin()) + ". Restore the same backup on all of them, or none");
        }
        return other.refusal();
    }

    private static String describe(String origin) {
        return origin.isEmpty() ? "an empty storage directory" : "the backup " + origin;
    }

    /**
     * Advances as far as the other founders' states allow.
     *
     * @param others what they said of themselves since the last call, by id; those that did not answer are missing
     * @throws IOException when the disk does not take a promise
     */
    public synchronized void advance(Map<String, Founder> others) throws IOException {
        others.values().forEach(this::hear);
        if (refusal.isPresent() || founded) {
            return;
        }
        // A broker that has founded it has seen the promises of all.
        if (others.values().stream().anyMatch(Founder::founded)) {
            complete();
            return;
        }
        if (!others.keySet().containsAll(others())) {
            return;
        }
        UUID group = group(others);
        if (!ballot.promised().equals(Optional.of(group))) {
            promise(group);
        }
        if (others.values().stream().allMatch(other -> other.group().equals(group.toString()))) {
            complete();
        }
    }

    private void promise(UUID group) throws IOException {
        if (missedBy.isPresent()) {
            refusal = Optional.of("site " + site + " is already running and has a member at the address of broker "
                    + self + ", whose storage directory is empty. Check that the right disk is mounted. If its data"
                    + " is lost, start it under another id with --join, and run 'usher broker replace'");
            return;
        }
        ballot.promise(group);
    }

    private void complete() throws IOException {
        if (refusal.isEmpty()) {
            ballot.complete();
            founded = true;
        }
    }

    /** The founders other than this broker. */
    public List<String> others() {
        return founders.stream().filter(id -> !id.equals(self)).toList();
    }

    private UUID group(Map<String, Founder> others) {
        Map<String, String> disks = new TreeMap<>(Map.of(self, ballot.storage().toString()));
        others.forEach((id, other) -> disks.put(id, other.storage()));
        String name = "usher-site:" + site + "@" + ballot.origin().orElse("")
                + disks.entrySet().stream()
                        .map(disk -> "|" + disk.getKey() + "=" + disk.getValue())
                        .collect(Collectors.joining());
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }
}
