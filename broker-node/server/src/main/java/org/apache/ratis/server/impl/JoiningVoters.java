package org.apache.ratis.server.impl;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/**
 * Lets a server vote while it is being promoted to voter. Ratis 3.3 makes it refuse until the change of the group is
 * complete, and counts the refusal anyway: a leader that loses the leadership in the middle of the change could not get
 * it back, and no other server could win it, permanently when a group grows from one server to two. In Raft every
 * server answers a request for a vote by the length of the logs, and the candidate decides whose votes count.
 *
 * <p>Reproduced by {@code GrowthTest}. Remove when a Ratis listener answers requests for votes as a follower does.
 */
public final class JoiningVoters {

    private JoiningVoters() {}

    /**
     * Answers a request for a vote as a follower does, even where the server has no vote yet.
     *
     * @param isPreVote whether the candidate only asks for a pre-vote
     * @param answer answers the request before it returns
     */
    public static void answer(RaftServer.Division division, boolean isPreVote, Runnable answer) {
        if (division instanceof RaftServerImpl server) {
            // Held until the request is answered, so that no other thread sees the server in a role that it does not
            // have.
            synchronized (server) {
                if (server.getInfo().isListener()) {
                    answerAsFollower(server, isPreVote, answer);
                    return;
                }
            }
        }
        answer.run();
    }

    private static void answerAsFollower(RaftServerImpl server, boolean isPreVote, Runnable answer) {
        RoleInfo role = server.getRole();
        if (!isPreVote) {
            // The answer starts a new one, and would wait for the end of this one, which may wait for the lock.
            var _ = role.shutdownFollowerState();
        }
        role.transitionRole(RaftPeerRole.FOLLOWER);
        try {
            answer.run();
        } finally {
            if (!hasVote(server)) {
                role.transitionRole(RaftPeerRole.LISTENER);
            }
            if (role.getFollowerState().isEmpty()) {
                role.startFollowerState(server, "it was asked for a vote");
            }
        }
    }

    private static boolean hasVote(RaftServerImpl server) {
        RaftConfiguration group = server.getRaftConf();
        return group.getPreviousPeers(RaftPeerRole.FOLLOWER).isEmpty()
                && group.getPeer(server.getId(), RaftPeerRole.FOLLOWER) != null;
    }
}
