package io.usher.node.offline;

import io.usher.core.PolicyReplay;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.audit.AuditChange;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.security.Origin;
import io.usher.core.model.security.Role;
import io.usher.core.state.StateImage;
import io.usher.node.broker.ServerSettings;
import io.usher.node.broker.config.PeerBroker;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.node.peer.JoinLink;
import io.usher.node.peer.PeerChannels;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.raft.StoredState;
import io.usher.node.replication.storage.SiteOrigin;
import io.usher.node.replication.storage.SurvivingDirectory;
import io.usher.node.telemetry.BuildVersion;
import io.usher.node.tls.CertificateExpiry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Recovers a site from one broker after most of its brokers are lost for good. Entries that the others acknowledged and
 * this broker never received are lost. Works on the directory of the stopped broker.
 */
public final class SiteRecovery {

    private static final Duration ANSWER = Duration.ofSeconds(2);

    private SiteRecovery() {}

    /**
     * The state that is left on this broker.
     *
     * @param term of the last entry of the log
     * @param lastIndex of the last entry
     * @param committedIndex up to where entries are known to be committed
     * @param lastTime log time of the last command
     * @param members the brokers of the site, each with its address, as this one knew them
     */
    public record Survivor(
            String site,
            long term,
            long lastIndex,
            long committedIndex,
            Instant lastTime,
            int hosts,
            int sessions,
            List<String> members) {

        public Survivor {
            members = List.copyOf(members);
        }

        /** How many entries are not known to be committed. */
        public long openEntries() {
            return lastIndex - committedIndex;
        }
    }

    /**
     * The state from which the recovered site continues.
     *
     * @param revision from which its log goes on
     * @param before where the old content of the directory is kept
     */
    public record Begun(String site, long revision, int hosts, int sessions, Path before) {}

    /**
     * Inspects the directory and changes nothing.
     *
     * @throws IOException when the broker runs, or its directory cannot be used; says what to do
     */
    public static Survivor inspect(ServerConfig config) throws IOException {
        try (SurvivingDirectory directory = open(config)) {
            directory.requireNoneInterrupted();
            return survivor(config, StoredState.read(directory));
        }
    }

    /** The result of an earlier {@link #recover}; empty when there was none, or when the broker was started since. */
    public static Optional<Begun> begun(ServerConfig config, int attempt) throws IOException {
        try (SurvivingDirectory directory = open(config)) {
            Optional<Path> before = directory.begunAs(attempt);
            return before.isPresent() ? Optional.of(begun(config, directory, before.get())) : Optional.empty();
        }
    }

    /**
     * Makes the remaining broker a site of its own, which begins with everything in its snapshots and its log. Entries
     * that are not known to be committed are kept: a majority of this broker and a lost one may have acknowledged them.
     * Continues where it stopped when it is called again after a crash.
     *
     * @param attempt which recovery from this very state it is, from 1
     * @param by who asks for it, for the audit trail
     * @throws IOException when the broker runs, or its directory cannot be used; says what to do
     */
    public static Begun recover(ServerConfig config, int attempt, String by) throws IOException {
        try (SurvivingDirectory directory = open(config)) {
            Optional<Path> interrupted = directory.finishInterrupted();
            Path before = interrupted.isPresent() ? interrupted.get() : begin(directory, config, attempt, by);
            return begun(config, directory, before);
        }
    }

    private static Begun begun(ServerConfig config, SurvivingDirectory directory, Path before) throws IOException {
        StateImage begun = directory.begun();
        return new Begun(
                config.siteId(),
                begun.applied().index(),
                begun.hosts().size(),
                begun.sessions().size(),
                before);
    }

    private static SurvivingDirectory open(ServerConfig config) throws IOException {
        ReplicationSettings settings = ServerSettings.of(config).replication();
        return SurvivingDirectory.open(settings.group(), settings.storage());
    }

    private static Path begin(SurvivingDirectory directory, ServerConfig config, int attempt, String by)
            throws IOException {
        StoredState.Found found = StoredState.read(directory);
        requireNoOtherBroker(config, found);
        Survivor survivor = survivor(config, found);
        long revision = SiteOrigin.beginning(found.lastIndex(), attempt);
        StateImage begin =
                found.image().asNewSite(new SiteId(config.siteId()), revision, entry(config, survivor, revision, by));
        // The digest covers the audit entry with the operator and the time: two brokers that are both recovered must
        // not share a group.
        return directory.beginAnew(new SiteOrigin(PolicyReplay.digestOf(begin), attempt), begin);
    }

    /** Refuses when another broker of the site answers: it is not lost, and the recovery would stop it forever. */
    private static void requireNoOtherBroker(ServerConfig config, StoredState.Found found) throws IOException {
        SiteId site = new SiteId(config.siteId());
        PeerGroup group = ServerSettings.of(config).replication().group();
        if (group.tls().isPresent()) {
            // Otherwise the others would refuse the call, and appear to be lost.
            CertificateExpiry.requireValid(group.tls().get().certificateChain(), Instant.now());
        }
        try (PeerChannels channels = new PeerChannels(site, group.tls())) {
            JoinLink link = new JoinLink(
                    channels, site, group.selfPeer(), config.api().advertise().toString(), BuildVersion.text());
            for (BrokerProfile other : found.image().brokers()) {
                boolean isOther = other.isMember() && !other.id().value().equals(config.brokerId());
                String address = peer(config, other).peer().toString();
                if (isOther && answers(link, address, found.lastIndex())) {
                    throw new IOException("broker " + other.id() + " of site " + site + " still answers at " + address
                            + ". If a majority is left, start this broker normally; otherwise stop " + other.id()
                            + " first, since its data cannot be merged into the new site");
                }
            }
        }
    }

    /**
     * Whether a broker that may belong to the site answers. A broker of another site, which may have taken over the
     * address, has nothing to say to a broker with a log.
     *
     * @param revision how far the own log is
     */
    static boolean answers(JoinLink link, String address, long revision) {
        JoinLink.Standing withLog = new JoinLink.Standing(
                JoinLink.Progress.ALONE, List.of(), Optional.of(new JoinLink.OwnLog("", revision, "")));
        return link.ask(address, JoinLink.Standing.FRESH, ANSWER)
                .thenCompose(word -> link.ask(address, withLog, ANSWER)
                        .handle((again, failure) -> failure != null
                                || again.refusal().isPresent()
                                || !again.site().peerAddresses().isEmpty()))
                .exceptionally(failure -> false)
                .toCompletableFuture()
                .join();
    }

    private static PeerBroker peer(ServerConfig config, BrokerProfile other) {
        String id = other.id().value();
        return config.group().peers().stream()
                .filter(peer -> peer.id().equals(id))
                .findFirst()
                .orElseGet(() -> PeerBroker.at(id, Address.parse(other.apiAddress())));
    }

    private static Survivor survivor(ServerConfig config, StoredState.Found found) {
        StateImage image = found.image();
        return new Survivor(
                config.siteId(),
                found.term(),
                found.lastIndex(),
                found.committedIndex(),
                Instant.ofEpochMilli(image.now().epochMillis()),
                image.hosts().size(),
                image.sessions().size(),
                image.brokers().stream()
                        .filter(BrokerProfile::isMember)
                        .map(broker -> broker.id() + " " + broker.apiAddress())
                        .toList());
    }

    private static AuditEntry entry(ServerConfig config, Survivor survivor, long revision, String by) {
        BrokerId self = new BrokerId(config.brokerId());
        String object = "sites/" + config.siteId();
        String members = survivor.members().stream().collect(Collectors.joining(", "));
        long time = Math.max(survivor.lastTime().toEpochMilli(), Instant.now().toEpochMilli());
        return new AuditEntry(
                new LogPosition(revision, 0),
                new LogTime(time),
                Optional.of(new Origin("local:" + by, List.of(Role.ADMIN), "", self)),
                "RecoverSite",
                List.of(
                        new AuditChange(
                                object, "revision", Long.toString(survivor.lastIndex()), Long.toString(revision)),
                        new AuditChange(object, "committed", Long.toString(survivor.committedIndex()), ""),
                        new AuditChange(object, "brokers", shortened(members), self.value())),
                false,
                Optional.empty(),
                "");
    }

    private static String shortened(String text) {
        return text.length() <= 200 ? text : text.substring(0, 200) + "...";
    }
}
