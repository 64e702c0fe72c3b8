package org.apache.ratis.server.impl;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Tells the leader that the listeners of its group have caught up. Ratis 3.3 waits until added listeners have caught
 * up, and then does not record it, although it does so for voters. As long as such a listener is down, no other member
 * could be added; and a failed addition would stop the replication of the log to it, dead or alive. The next leader
 * treats all members as caught up.
 *
 * <p>Reproduced by {@code StandbyGroupTest}. Remove when Ratis marks added listeners as caught up, as it does added
 * voters.
 */
public final class CaughtUpListeners {

    private CaughtUpListeners() {}

    /** Does nothing on a server that does not lead. Call it after each change of the group. */
    public static void mark(RaftServer.Division division) {
        if (division instanceof RaftServerImpl server) {
            RaftConfiguration group = server.getRaftConf();
            server.getRole()
                    .getLeaderState()
                    .ifPresent(leader -> leader.getLogAppenders()
                            .map(LogAppender::getFollower)
                            .filter(follower -> group.getPeer(follower.getId(), RaftPeerRole.LISTENER) != null)
                            .map(FollowerInfoImpl.class::cast)
                            .forEach(FollowerInfoImpl::catchUp));
        }
    }
}
