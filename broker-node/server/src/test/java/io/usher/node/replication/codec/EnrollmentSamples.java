package io.usher.node.replication.codec;

import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.command.EndJobs;
import io.usher.core.command.MoveHost;
import io.usher.core.command.RenewCertificate;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.UserName;
import java.util.List;
import java.util.Optional;

/** Enrollments and their commands, with a value in every field. */
final class EnrollmentSamples {

    private static final String KEY = "fedcba9876543210".repeat(4);
    private static final PoolId POOL = new PoolId("desks");

    static final Enrollment HOST = new Enrollment(
            JoinPurpose.HOST, "h1", Optional.of(KEY), Optional.of(POOL), new LogTime(1_234), new LogTime(5_678), true);

    static final Answer PERMITTED = new Answer.CertificatePermitted(HOST.issued(), Optional.of(new LogTime(9_999)));

    static final List<Command> COMMANDS = List.of(
            new RenewCertificate(JoinPurpose.HOST, "h1", KEY, HOST.issued(), "1".repeat(64), "10.0.0.7"),
            new EndJobs(new HostId("h1"), new UserName("alice")),
            new MoveHost(new HostId("h1"), POOL));

    static final RevokedHolder REVOKED = new RevokedHolder("cn:h1", "ou:agents", new LogTime(5));

    private EnrollmentSamples() {}
}
