package io.usher.node.broker;

import static org.awaitility.Awaitility.await;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.config.Address;
import io.usher.node.config.option.Sources;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.ListBrokersRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A broker alone in its site, whose certificates are of the site's own authority, and alice, its administrator. */
public final class EnrollingBroker implements AutoCloseable {

    private final Path folder;
    private final ServerConfig config;
    private final BrokerNode node;
    private final ManagedChannel administrator;
    private final List<ManagedChannel> open = new ArrayList<>();

    /** Starts it and waits until it serves clients. */
    public EnrollingBroker(Path folder) throws Exception {
        this(folder, Instant.now());
    }

    /** The same with a CA and certificates from another time. */
    public EnrollingBroker(Path folder, Instant founded) throws Exception {
        this(folder, founded, "");
    }

    /** The same with more lines in its configuration. */
    public EnrollingBroker(Path folder, Instant founded, String more) throws Exception {
        this.folder = folder;
        SiteAuthority.found(own(), "bremen", "b1", List.of("127.0.0.1"), founded);
        config = config(folder, "b1", more);
        node = BrokerNode.start(config);
        administrator = connect(certified("alice", SiteAuthority.USERS).path());
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> !BrokerServiceGrpc.newBlockingStub(administrator)
                        .listBrokers(ListBrokersRequest.getDefaultInstance())
                        .getBrokersList()
                        .isEmpty());
    }

    /** The configuration of a broker of this site, whose data and certificates are below the folder. */
    static ServerConfig config(Path folder, String id, String more) throws IOException {
        int port = LoneBroker.freePorts().get(0);
        Path file = Files.writeString(
                folder.resolve(id + ".yaml"),
                "site: {id: bremen}\nbroker: {id: " + id + "}\nstorage: {directory: " + folder.resolve(id)
                        + ", first-start: true, minimum-free: 16MiB}\nsecurity: {administrators: ['cn:alice']}\n"
                        + "api: {listen: '127.0.0.1:" + port + "'}\ntls: {directory: "
                        + folder.resolve(id + "-tls") + "}\n" + more);
        return new ServerConfiguration()
                .load(new Sources(Optional.of(file), Map.of(), Map.of()))
                .config();
    }

    public TlsDirectory own() {
        return new TlsDirectory(folder.resolve("b1-tls"));
    }

    public Address address() {
        return config.api().listen();
    }

    /** A client's directory as the site makes it, without a token. */
    public TlsDirectory certified(String name, String unit) throws Exception {
        TlsDirectory directory = new TlsDirectory(folder.resolve("certified-" + name));
        PemFiles.makeDirectory(directory.path());
        SiteAuthority.Issued issued = SiteAuthority.in(own())
                .orElseThrow()
                .certify(
                        CertificateRequest.key(CertificateRequest.of(OwnKeys.in(directory.clientKey()))),
                        new Holder(name, List.of(unit), List.of()),
                        Purpose.CLIENT,
                        Instant.now());
        PemFiles.replace(directory.authority(), issued.authority());
        PemFiles.replace(directory.clientCertificate(), issued.certificate());
        return directory;
    }

    /** The administrator's connection. */
    public ManagedChannel administrator() {
        return administrator;
    }

    /** Calls with the certificate in a directory. */
    public ManagedChannel connect(Path directory) throws IOException {
        TlsDirectory files = new TlsDirectory(directory);
        return connect(TlsChannelCredentials.newBuilder()
                .trustManager(files.authority().toFile())
                .keyManager(
                        files.clientCertificate().toFile(), files.clientKey().toFile())
                .build());
    }

    /** Calls without a certificate. */
    public ManagedChannel connectUnauthenticated() throws IOException {
        return connect(TlsChannelCredentials.newBuilder()
                .trustManager(own().authority().toFile())
                .build());
    }

    private ManagedChannel connect(ChannelCredentials credentials) {
        ManagedChannel channel =
                Grpc.newChannelBuilder(address().toString(), credentials).build();
        open.add(channel);
        return channel;
    }

    @Override
    public void close() {
        open.forEach(ManagedChannel::shutdownNow);
        node.close();
    }
}
