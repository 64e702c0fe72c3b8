package io.usher.it.bench;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * The result of one measurement.
 *
 * @param subject the measured call
 * @param inFlight concurrent calls; 0 where the rate is fixed instead
 * @param round from 1
 * @param processorTime processor time that all servers used meanwhile
 */
record BenchSample(Subject subject, int inFlight, int round, Measured measured, Duration processorTime) {

    /** The kinds of calls that are measured. */
    enum Subject {
        /** The health check of a broker: a bare gRPC echo between the same processes. */
        ECHO,
        /** AssignSession of a new user, asked of the primary. */
        ASSIGNMENT,
        /** The same, asked of another installation. */
        ASSIGNMENT_BESIDE,
        /** The same assignment over StreamAssignments, asked of the primary. */
        ASSIGNMENT_ON_A_STREAM,
        /** Linearizable GetSession, asked of the primary. */
        READ,
        /** The same, asked of another installation. */
        READ_BESIDE,
        /** Put of a new key with 100 bytes, asked of the leader of etcd. */
        ETCD_PUT,
        /** The same assignment as one transaction of a database. */
        POSTGRES,
        /** The same, with up to 64 users in a transaction. */
        POSTGRES_BATCHED,
        /** AssignSession at half of the peak rate, sent at fixed times whether answers arrive or not. */
        ASSIGNMENT_AT_HALF_PEAK,
        /** The same put at half of the peak rate of etcd. */
        ETCD_PUT_AT_HALF_PEAK;

        /** Returns the calls of whose rate this one takes half; empty when each answer triggers the next call. */
        Optional<Subject> peak() {
            return switch (this) {
                case ASSIGNMENT_AT_HALF_PEAK -> Optional.of(ASSIGNMENT);
                case ETCD_PUT_AT_HALF_PEAK -> Optional.of(ETCD_PUT);
                default -> Optional.empty();
            };
        }

        boolean isAssignment() {
            return this == ASSIGNMENT || this == ASSIGNMENT_BESIDE || this == ASSIGNMENT_ON_A_STREAM;
        }

        String title() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** Returns the processor time of all servers for one answered call, in microseconds. */
    double processorMicrosPerCall() {
        return measured.answered() == 0 ? 0 : processorTime.toNanos() / 1000.0 / measured.answered();
    }
}
