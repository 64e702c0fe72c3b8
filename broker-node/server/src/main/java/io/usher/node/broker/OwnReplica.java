package io.usher.node.broker;

import io.usher.node.accessrecord.AccessRecord;
import io.usher.node.api.membership.LocalReplica;
import io.usher.node.backup.BackupState;
import io.usher.node.backup.ScheduledBackups;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.feed.MissedArrivals;
import io.usher.node.pki.AuthorityFiles;
import io.usher.node.pki.AuthorityWarnings;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.replication.StateDigestAt;
import io.usher.node.replication.raft.Replication;
import io.usher.node.tls.CertificateExpiry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * This broker's replica, with all problems of this machine that an operator should correct. Thread-safe.
 *
 * @param arrivals whether users arrive at the hosts
 * @param certificates files with those that this broker shows or trusts
 * @param authority where the site's own CA is; empty for certificates from elsewhere
 * @param minimumFreeBytes free space without which it does not start
 */
record OwnReplica(
        Replication replication,
        MembershipCheck belonging,
        MissedArrivals arrivals,
        AccessRecord record,
        List<Path> certificates,
        Optional<TlsDirectory> authority,
        long minimumFreeBytes,
        Supplier<BackupState> backupState)
        implements LocalReplica {

    static OwnReplica of(
            Replication replication,
            MembershipCheck belonging,
            MissedArrivals arrivals,
            AccessRecord record,
            ServerConfig config) {
        List<Path> files = new ArrayList<>();
        config.api().tls().ifPresent(tls -> files.add(tls.certificate()));
        config.api().clientAuthorities().ifPresent(files::add);
        config.group().tls().ifPresent(tls -> {
            files.add(tls.files().certificate());
            files.add(tls.authorities());
        });
        return new OwnReplica(
                replication,
                belonging,
                arrivals,
                record,
                List.copyOf(files),
                config.security().tlsDirectory().map(TlsDirectory::new),
                config.storage().minimumFreeBytes(),
                () -> BackupState.NONE);
    }

    OwnReplica with(ScheduledBackups backups) {
        return new OwnReplica(
                replication, belonging, arrivals, record, certificates, authority, minimumFreeBytes, backups::state);
    }

    @Override
    public Optional<BackupState> backups() {
        return Optional.of(backupState.get());
    }

    @Override
    public ReplicaStatus status() throws IOException {
        ReplicaStatus status = replication.status();
        List<Condition> found = new ArrayList<>();
        if (replication.members().voters().isEmpty()) {
            found.add(ConditionType.MEMBERSHIP.of(belonging.whyItWaits(replication)));
        }
        found.addAll(ConditionType.MEMBERSHIP.ofEach(belonging.otherSites()));
        arrivals.warning().map(ConditionType.HOST_NOT_REACHED::of).ifPresent(found::add);
        record.warning().map(ConditionType.ACCESS_RECORD::of).ifPresent(found::add);
        found.addAll(ConditionType.CERTIFICATE.ofEach(certificateWarnings()));
        diskWarning(status.disk().free(), minimumFreeBytes)
                .map(ConditionType.DISK_SPACE::of)
                .ifPresent(found::add);
        return status.plus(found);
    }

    private List<Problem> certificateWarnings() throws IOException {
        List<Problem> warnings = new ArrayList<>();
        Instant now = Instant.now();
        Optional<Problem> ofAuthority =
                authority.isPresent() ? AuthorityWarnings.of(authority.get(), now) : Optional.empty();
        // Every broker has the same CA, so one warning is enough.
        ofAuthority.filter(warning -> replication.control().leading()).ifPresent(warnings::add);
        warnings.addAll(CertificateExpiry.warnings(certificates, now));
        if (authority.isPresent() && !AuthorityFiles.areThere(authority.get())) {
            warnings.add(new Problem(
                    "it does not have the keys of the site's CA yet, and gets them from another broker that has"
                            + " them",
                    "until then it issues no certificates"));
        }
        return warnings;
    }

    /** A running broker stops only at a quarter of the space without which it does not start. */
    static Optional<Problem> diskWarning(long free, long minimum) {
        return free >= minimum
                ? Optional.empty()
                : Optional.of(new Problem(
                        "it could not restart: its storage directory has " + mebibytes(free)
                                + " left, and storage.minimum-free is " + mebibytes(minimum),
                        "free some disk space"));
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }

    @Override
    public CompletionStage<StateDigestAt> digest(long minRevision, Deadline deadline) {
        return replication.digest(minRevision, deadline);
    }
}
