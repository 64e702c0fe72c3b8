package io.usher.node.api;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.authority.CertificateAuthorityGrpc;
import io.usher.node.api.call.Calls;
import io.usher.node.api.enrollment.EnrollmentGrpc;
import io.usher.node.api.enrollment.OwnSite;
import io.usher.node.api.gateway.SharedAddressGrpc;
import io.usher.node.api.gateway.SharedCertificates;
import io.usher.node.pki.AuthorityCopy;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.rotation.BrokerProgress;
import io.usher.node.rotation.RotatingBrokers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The authority of the sample site: one for all tests of the process, since its keys take a while to make. */
public final class SampleAuthority {

    private static final TlsDirectory DIRECTORY = found();

    private SampleAuthority() {}

    private static TlsDirectory found() {
        try {
            TlsDirectory directory = new TlsDirectory(Files.createTempDirectory("sample-authority"));
            directory.path().toFile().deleteOnExit();
            SiteAuthority.found(directory, "bremen", "b1", List.of("b1.example"), Instant.now());
            try (Stream<Path> files = Files.list(directory.path())) {
                files.forEach(file -> file.toFile().deleteOnExit());
            }
            return directory;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** The service for join tokens of a broker that has it. */
    public static EnrollmentGrpc service(Calls calls) {
        return new EnrollmentGrpc(
                calls,
                Optional.of(DIRECTORY),
                new OwnSite(new SiteId("bremen"), new BrokerId("b1"), "b1.example:7400", List.of()),
                Clock.systemUTC());
    }

    /** The service for the shared address, in a network where only 10.0.0.1 answers. */
    public static SharedAddressGrpc sharedAddress(Calls calls) {
        return new SharedAddressGrpc(
                calls,
                new SharedCertificates(Optional.of(DIRECTORY), Runnable::run),
                address -> CompletableFuture.completedFuture(address.equals("10.0.0.1")));
    }

    /** The service for its rotation, which no primary drives. */
    public static CertificateAuthorityGrpc rotation(Calls calls) {
        return new CertificateAuthorityGrpc(calls, Optional.of(DIRECTORY), new RotatingBrokers() {
            @Override
            public List<BrokerId> members() {
                return List.of(new BrokerId("b2"));
            }

            @Override
            public CompletionStage<BrokerProgress> complete(BrokerId broker, Optional<AuthorityCopy> keys) {
                return CompletableFuture.completedFuture(BrokerProgress.failed("it does not answer"));
            }
        });
    }
}
