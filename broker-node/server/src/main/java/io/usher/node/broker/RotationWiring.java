package io.usher.node.broker;

import com.google.common.util.concurrent.MoreExecutors;
import io.usher.core.model.broker.BrokerId;
import io.usher.node.api.authority.CertificateAuthorityGrpc;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.FloorGuard;
import io.usher.node.peer.AuthorityLink;
import io.usher.node.peer.RotationLink;
import io.usher.node.peer.RotationService;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.rotation.LocalRotation;
import io.usher.node.rotation.RotationDriver;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLSession;

/** Builds the parts of a broker that renew its certificates and rotate the site's CAs. */
final class RotationWiring {

    private final Calls calls;
    private final BrokerServices.Foundation parts;
    private final BrokerThreads threads;
    private final Optional<TlsDirectory> directory;
    /** Renewal and rotation write the same files. */
    private final Executor files;

    private final Optional<LocalRotation> local;
    private final RotationService forPeers;
    private final RotationLink brokers;

    RotationWiring(Calls calls, BrokerServices.Foundation parts, BrokerThreads threads) {
        this.calls = calls;
        this.parts = parts;
        this.threads = threads;
        this.directory = parts.config().security().tlsDirectory().map(TlsDirectory::new);
        this.files = MoreExecutors.newSequentialExecutor(threads.disk());
        this.local = directory.map(own -> new LocalRotation(parts.replication(), own, files));
        this.forPeers = new RotationService(local);
        this.brokers = new RotationLink(
                new BrokerId(parts.config().brokerId()), forPeers, parts.replication()::members, parts.channels());
    }

    RotationService forPeers() {
        return forPeers;
    }

    CertificateAuthorityGrpc forClients() {
        return new CertificateAuthorityGrpc(calls, directory, brokers);
    }

    /** See {@link LocalRotation#refuses}. */
    boolean refuses(SSLSession session) {
        return local.isPresent() && local.get().refuses(session);
    }

    /** See {@link LocalRotation#isCurrent}. */
    boolean isCurrent() {
        return local.isEmpty() || local.get().isCurrent();
    }

    /** Starts the periodic tasks, which run until the threads end. */
    void begin(BooleanSupplier hasCaughtUp) {
        directory
                .map(own -> new CertificateKeeper(
                        own, parts.config(), parts.replication()::members, new AuthorityLink(parts.channels()), files))
                .ifPresent(keeper -> threads.repeat(CertificateKeeper.TICK, keeper::tick));
        local.map(own -> new RotationDriver(
                        new FloorGuard(parts.replication(), calls.headers().brokerId()),
                        own,
                        brokers,
                        parts.replication().control()::leading,
                        hasCaughtUp))
                .ifPresent(driver -> threads.repeat(RotationDriver.TICK, driver::tick));
    }
}
