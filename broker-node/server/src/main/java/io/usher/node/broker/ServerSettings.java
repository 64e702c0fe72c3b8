package io.usher.node.broker;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.security.IdentityPattern;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.broker.config.PeerBroker;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.node.oidc.OidcSettings;
import io.usher.node.replication.BatchSettings;
import io.usher.node.replication.ElectionSettings;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.PeerTlsFiles;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.SnapshotSettings;
import io.usher.node.replication.StorageSettings;
import io.usher.node.tls.TrustSource;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** The settings of a broker's parts, taken from its configuration. */
public record ServerSettings(
        ReplicationSettings replication,
        ApiServerSettings server,
        ApiSettings api,
        List<IdentityPattern> administrators,
        Optional<OidcSettings> oidc) {

    public ServerSettings {
        administrators = List.copyOf(administrators);
    }

    /** The same for a broker that must hear from the others before it asks for votes. */
    ServerSettings withLongTimeouts() {
        return new ServerSettings(replication.withLongTimeouts(), server, api, administrators, oidc);
    }

    public static ServerSettings of(ServerConfig config) {
        return new ServerSettings(
                replication(config),
                server(config),
                api(config),
                config.security().administrators().stream()
                        .map(IdentityPattern::new)
                        .toList(),
                config.security().oidc().map(ServerSettings::oidc));
    }

    private static ReplicationSettings replication(ServerConfig config) {
        ServerConfig.Storage storage = config.storage();
        ServerConfig.Snapshots snapshots = config.snapshots();
        BatchSettings defaults = BatchSettings.DEFAULTS;
        return new ReplicationSettings(
                group(config),
                new StorageSettings(storage.directory(), storage.firstStart(), storage.minimumFreeBytes()),
                new ElectionSettings(config.election().min(), config.election().max()),
                new BatchSettings(
                        defaults.maxCommands(),
                        defaults.maxBytes(),
                        defaults.entriesInFlight(),
                        config.limits().requests(),
                        Math.toIntExact(config.limits().requestBytes())),
                new SnapshotSettings(snapshots.entries(), snapshots.bytes(), snapshots.age(), snapshots.retained()));
    }

    private static PeerGroup group(ServerConfig config) {
        Optional<PeerTlsFiles> tls = config.group()
                .tls()
                .map(group -> new PeerTlsFiles(
                        group.files().certificate(), group.files().key(), group.authorities()));
        return new PeerGroup(
                new SiteId(config.siteId()),
                new BrokerId(config.brokerId()),
                config.group().peers().stream().map(ServerSettings::peer).toList(),
                config.group().listen().map(ServerSettings::peer),
                config.group().join().isPresent(),
                tls);
    }

    private static OidcSettings oidc(ServerConfig.Oidc oidc) {
        return new OidcSettings(
                oidc.issuer(),
                oidc.audience(),
                oidc.authorities().map(TrustSource.InFile::new),
                oidc.userClaim(),
                oidc.groupsClaim());
    }

    private static Peer peer(PeerBroker peer) {
        return new Peer(
                new BrokerId(peer.id()), peer.raft().toString(), peer.peer().toString());
    }

    private static ApiServerSettings server(ServerConfig config) {
        Address listen = config.api().listen();
        return new ApiServerSettings(
                new InetSocketAddress(listen.host(), listen.port()),
                config.api()
                        .tls()
                        .map(files -> new ApiServerSettings.Tls(
                                files.certificate(),
                                files.key(),
                                config.api().clientAuthorities(),
                                config.security().oidc().isEmpty()
                                        && config.security().tlsDirectory().isEmpty())),
                config.api().socket(),
                Math.toIntExact(config.limits().messageBytes()));
    }

    private static ApiSettings api(ServerConfig config) {
        return new ApiSettings(
                config.limits().defaultDeadline(),
                config.limits().longestDeadline(),
                ApiSettings.DEFAULTS.progressInterval(),
                config.drivers());
    }
}
