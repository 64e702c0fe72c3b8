package io.usher.node.broker;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.condition.Problem;
import io.usher.node.config.Address;
import io.usher.node.peer.JoinLink;
import io.usher.node.peer.PeerFailureText;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Asks the other brokers of the site about this one, at all their known addresses. Thread-safe. */
public final class SiteInquiry {

    static final Duration ANSWER = Duration.ofSeconds(2);

    private final ServerConfig config;
    private final JoinLink link;
    /** Why brokers did not answer the latest question, by address. */
    private final Map<String, String> unreached = new ConcurrentHashMap<>();
    /** The addresses of the site's brokers by its latest answer. */
    private volatile List<String> announcedPeers = List.of();
    /** The address of a broker that has another log of a site with the same id. */
    private volatile Optional<String> otherSitePeer = Optional.empty();

    /** The brokers that serve another site with the same id at a known address. */
    private final Map<String, List<String>> otherSites = new ConcurrentHashMap<>();
    /** The brokers that founded this one's site, in case it is configured to join another site of the same id. */
    private volatile List<String> founders = List.of();

    public SiteInquiry(ServerConfig config, JoinLink link) {
        this.config = config;
        this.link = link;
    }

    /** The log of this broker is of a site that these brokers founded. */
    void founded(List<String> ids) {
        founders = List.copyOf(ids);
    }

    /** A broker with another log has called. */
    public void met(String peerAddress) {
        otherSitePeer = Optional.of(peerAddress);
    }

    /** The addresses in the configuration. */
    Set<String> configured() {
        Set<String> others = new LinkedHashSet<>();
        config.joinPeer().map(Address::toString).ifPresent(others::add);
        config.group().peers().stream()
                .filter(other -> !other.id().equals(config.brokerId()))
                .map(other -> other.peer().toString())
                .forEach(others::add);
        return others;
    }

    /** All addresses that this broker has ever known. */
    public List<String> known(GroupMembers members) {
        BrokerId self = new BrokerId(config.brokerId());
        Set<String> others = new LinkedHashSet<>(announcedPeers);
        members.all().forEach(peer -> others.add(peer.peerAddress()));
        others.addAll(configured());
        otherSitePeer.ifPresent(others::add);
        members.find(self).map(Peer::peerAddress).ifPresent(others::remove);
        unreached.keySet().retainAll(others);
        otherSites.keySet().retainAll(others);
        return List.copyOf(others);
    }

    public CompletionStage<JoinLink.Word> ask(String address, JoinLink.Standing standing) {
        return link.ask(address, standing, ANSWER)
                .whenComplete((word, failure) -> {
                    if (failure == null) {
                        unreached.remove(address);
                        if (!word.site().peerAddresses().isEmpty()) {
                            announcedPeers = word.site().peerAddresses();
                        }
                    } else {
                        unreached.put(address, PeerFailureText.why(failure));
                        otherSites.remove(address);
                    }
                })
                .thenApply(word -> compared(address, standing, word));
    }

    /**
     * Separately founded sites know nothing of each other until a broker of one learns of the other. That broker must
     * stop if it is configured to join the other site. Otherwise an operator has to decide, since the address may now
     * belong to another site.
     */
    private JoinLink.Word compared(String address, JoinLink.Standing standing, JoinLink.Word word) {
        Optional<String> own = standing.log().map(JoinLink.OwnLog::group).filter(group -> !group.isEmpty());
        boolean isOther = own.isPresent()
                && word.site().group().filter(group -> !group.equals(own.get())).isPresent();
        if (!isOther) {
            otherSites.remove(address);
            return word;
        }
        List<String> members = word.site().members();
        otherSites.put(address, members);
        boolean isToJoin = config.joinPeer().map(Address::toString).equals(Optional.of(address));
        return isToJoin && !founders.isEmpty() ? word.refused(whyItCannotJoin(members)) : word;
    }

    /** Warnings about other sites with the same id, one for each. */
    public List<Problem> otherSites() {
        return new TreeMap<>(otherSites)
                .entrySet().stream()
                        .map(other -> new Problem(
                                "another site " + config.siteId() + " runs at " + other.getKey() + ", of the brokers "
                                        + other.getValue() + ", and both acknowledge changes",
                                "stop one of the two, or correct 'peers'"))
                        .toList();
    }

    private String whyItCannotJoin(List<String> members) {
        return "there are two sites " + config.siteId() + ": broker " + config.brokerId() + " has created one with "
                + founders + ", and is configured to join the other one, of the brokers " + members
                + ". Their logs cannot be merged. To use the other one, move "
                + config.storage().directory()
                + " elsewhere, start this broker with an empty storage directory and --join, and run 'usher broker add "
                + config.brokerId() + "'. To keep this one, start it without --join";
    }

    /**
     * Asks several brokers. Unreachable ones have no answer, as when the whole site starts.
     *
     * @param refusal decides whether an answer is a refusal: an address in the configuration may belong to another site
     *     by now
     */
    public List<CompletableFuture<Optional<String>>> ask(
            Collection<String> others, JoinLink.Standing standing, Function<JoinLink.Word, Optional<String>> refusal) {
        return others.stream()
                .map(other -> ask(other, standing)
                        .thenApply(refusal)
                        .exceptionally(failure -> Optional.empty())
                        .toCompletableFuture())
                .toList();
    }

    /** Why no broker answers, in words; empty when one does, or none was asked. */
    public Optional<String> whyNobodyAnswers(GroupMembers members) {
        List<String> others = known(members);
        Map<String, String> silent = new TreeMap<>(unreached);
        return others.isEmpty() || !silent.keySet().containsAll(others)
                ? Optional.empty()
                : Optional.of(String.join(
                        "; ",
                        silent.entrySet().stream()
                                .map(other -> "the one at " + other.getKey() + " " + other.getValue())
                                .toList()));
    }
}
