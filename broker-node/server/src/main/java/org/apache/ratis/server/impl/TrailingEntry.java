package org.apache.ratis.server.impl;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Appends an empty entry after the last one of a leader. When a confirmation is lost with a connection, Ratis 3.3
 * treats its entry as sent, and a follower confirms only entries that are new to it: without another entry, the last
 * one would never be committed. Sending it again would not help: a follower confirms a duplicate entry even before the
 * entry is on its disk.
 *
 * <p>Reproduced by {@code LostConfirmationTest}. Remove when a Ratis leader learns a follower's durable match index
 * without a new entry, for example from the reply to a heartbeat.
 */
public final class TrailingEntry {

    private TrailingEntry() {}

    /**
     * Whether a reachable follower has not confirmed the last entry, and is not being asked to. May be true for a
     * moment while a confirmation is being processed. False on a server that does not lead.
     */
    public static boolean isMissed(RaftServer.Division division) {
        return division instanceof RaftServerImpl server
                && server.getRole()
                        .getLeaderState()
                        .filter(leader ->
                                leader.getLogAppenders().anyMatch(appender -> hasLostConfirmation(appender, server)))
                        .isPresent();
    }

    private static boolean hasLostConfirmation(LogAppender appender, RaftServerImpl server) {
        FollowerInfo follower = appender.getFollower();
        long last = server.getRaftLog().getNextIndex() - 1;
        return follower.getNextIndex() > last
                && follower.getMatchIndex() < last
                && appender instanceof LogAppenderBase sender
                && !sender.hasPendingDataRequests()
                && follower.getLastRpcResponseTime()
                                .elapsedTime()
                                .compareTo(server.properties().maxRpcTimeout())
                        < 0;
    }

    /** Does nothing on a server that does not lead. Thread-safe. */
    public static void append(RaftServer.Division division) {
        if (division instanceof RaftServerImpl server) {
            // Every append holds this lock: the log takes one entry at a time.
            synchronized (server) {
                server.getRole().getLeaderState().ifPresent(leader -> {
                    RaftLog log = server.getRaftLog();
                    // The entry carries no commit index: a starting broker would apply entries up to it before it has
                    // heard a primary.
                    var _ = log.appendEntry(LogProtoUtils.toLogEntryProto(
                            RaftLog.INVALID_LOG_INDEX, leader.getCurrentTerm(), log.getNextIndex()));
                    leader.notifySenders();
                });
            }
        }
    }
}
