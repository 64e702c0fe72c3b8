package io.usher.node.replication.ratisfixes;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the next entries until a large append request is answered. Ratis 3.3 sends them at once. Over a slow line
 * its thread then waits until the large request has left, and sends no heartbeats meanwhile: the other broker seems
 * lost, its connections are reopened, and the request starts again, forever. Ratis creates this type from the name of
 * the class.
 *
 * <p>Reproduced by {@code SlowLineTest}. Remove the pacing when {@link GrpcLogAppender} keeps sending heartbeats while
 * its stream is not ready for more entries.
 *
 * <p>Also keeps the appender from spinning while a follower is down and there is nothing to send. Reproduced by
 * {@code AbsentSecondaryTest}. Remove that when Ratis waits for the next heartbeat in this case.
 *
 * <p>The class itself is needed for as long as it installs {@link AppendStall}, {@link CommitNotice} or
 * {@link KeptSignal}.
 */
public final class PacedAppends implements RpcType {

    /** More than a full batch of usual commands has, so that these follow each other without a pause. */
    private static final int LARGE_BYTES = 128 << 10;

    @Override
    public String name() {
        return PacedAppends.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {
            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
                return new Appender(server, leader, follower);
            }
        };
    }

    /** Sends the log to one broker. Other threads only notify it. */
    private static final class Appender extends GrpcLogAppender {

        private final AppendStall stall = new AppendStall();
        private final CommitNotice notice = new CommitNotice(System.nanoTime());
        private final AwaitForSignal signal = new KeptSignal(this);
        private int lastBytes;

        Appender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
            super(server, leader, follower);
        }

        @Override
        public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
                throws RaftLogIOException {
            if (stall.isDead(
                    System.nanoTime(),
                    hasPendingDataRequests() && isAnsweringHeartbeats(),
                    getFollower().getMatchIndex(),
                    lastBytes)) {
                LOG.info("{}: no answer to log entries, opening a new connection", this);
                DeadConnections.replace(getServerRpc(), getFollowerId());
                return null;
            }
            if (!heartbeat && isLargeUnderWay() && getHeartbeatWaitTimeMs() > 0) {
                return null;
            }
            boolean isNotice = isNoticeDue();
            AppendEntriesRequestProto request =
                    super.newAppendEntriesRequest(callId, heartbeat || isNotice || isLargeUnderWay());
            if (request != null && request.getEntriesCount() > 0) {
                lastBytes = request.getSerializedSize();
                notice.entriesSent(System.nanoTime());
            } else if (request != null && isNotice) {
                notice.announced(request.getLeaderCommit());
            }
            return request;
        }

        /** Heartbeats keep their interval when the timeouts of this broker grow: those of the others may not have. */
        @Override
        public long getHeartbeatWaitTimeMs() {
            int timeout = VariableTimeouts.configured(getServer()).minRpcTimeoutMs();
            long afterAnswer =
                    timeout / 2 - getFollower().getLastRpcResponseTime().elapsedTimeMs();
            long afterHeartbeat =
                    timeout / 4 - getFollower().getLastHeartbeatSendTime().elapsedTimeMs();
            return Math.min(super.getHeartbeatWaitTimeMs(), Math.max(afterAnswer, afterHeartbeat));
        }

        @Override
        public long getWaitTimeMs() {
            long forEntries = notice.waitMillis(System.nanoTime());
            // Ratis does not wait at all while its stream is broken, also with nothing to send (AbsentSecondaryTest).
            long normal = isLargeUnderWay() || !hasAppendEntries() ? getHeartbeatWaitTimeMs() : super.getWaitTimeMs();
            if (forEntries > 0) {
                return Math.min(normal, forEntries);
            }
            return isNoticeDue() ? 0 : normal;
        }

        /**
         * Ratis wakes the thread for every reply and every commit, four times for one entry. While it waits for the
         * next entry it wakes by itself soon enough for all that.
         */
        @Override
        public void notifyLogAppender() {
            if (notice.waitMillis(System.nanoTime()) == 0 || (isRunning() && shouldSendAppendEntries())) {
                signal.signal();
            }
        }

        @Override
        public AwaitForSignal getEventAwaitForSignal() {
            return signal;
        }

        /** A secondary takes the commit index from a heartbeat only when no entries are in progress. */
        private boolean isNoticeDue() {
            return !hasPendingDataRequests()
                    && !hasAppendEntries()
                    && notice.isDue(
                            System.nanoTime(),
                            getRaftLog().getLastCommittedIndex(),
                            getFollower().getCommitIndex());
        }

        private boolean isLargeUnderWay() {
            return lastBytes > LARGE_BYTES && hasPendingDataRequests();
        }

        private boolean isAnsweringHeartbeats() {
            return getFollower().getLastRpcResponseTime().elapsedTimeMs()
                    < getServer().properties().minRpcTimeoutMs();
        }
    }
}
