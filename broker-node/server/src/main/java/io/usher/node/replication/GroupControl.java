package io.usher.node.replication;

import io.usher.core.model.broker.BrokerId;
import java.util.concurrent.CompletionStage;

/** Operations of the primary on the group of brokers. Thread-safe. */
public interface GroupControl {

    /** This broker. */
    BrokerId self();

    /** The current members of the group. */
    GroupMembers members();

    /** Whether this broker leads. May be out of date when it is read. */
    boolean leading();

    /**
     * Checks whether the leadership can be transferred to another broker at present.
     *
     * @throws GroupChangeException when it cannot; says why
     */
    void checkHandOver(BrokerId to);

    /**
     * Transfers the leadership. Commands and reads wait meanwhile, usually for a few milliseconds, and continue with
     * the new primary.
     *
     * @return completes when the other broker leads, or exceptionally with {@link GroupChangeException} when it does
     *     not; then this broker continues to lead, unless a third one was elected
     */
    CompletionStage<Void> handOver(BrokerId to);

    /**
     * Adds a broker, which gets a vote when it has caught up. Other operations do not wait for it.
     *
     * @return completes when it votes, also when it did before; exceptionally with {@link GroupBusyException} when
     *     another change is in progress, with {@link GroupChangeException} when it does not answer, with
     *     {@link ReplicationException} when this broker no longer leads: then the change may have happened
     */
    CompletionStage<Void> add(Peer peer);

    /**
     * Adds a broker, which follows without a vote once it has caught up. Other operations do not wait for it.
     *
     * @return completes as {@link #add}, also when it was a standby before; with {@link GroupBusyException} when it has
     *     a vote by now, which this method does not take away
     */
    CompletionStage<Void> addStandby(Peer peer);

    /**
     * Changes which members vote. All of them have caught up, so the change takes effect as soon as a majority of the
     * old voters and a majority of the new ones have it in their logs.
     *
     * @param from the group for which the change was decided; {@link GroupBusyException} when the group has changed
     *     since
     * @param to the same members, this broker among the voters
     * @return completes as {@link #add}
     */
    CompletionStage<Void> changeVotes(GroupMembers from, GroupMembers to);

    /**
     * Checks that another member answers and keeps up, with a vote or without.
     *
     * @throws GroupChangeException when it does not; says why
     */
    void checkSteady(BrokerId broker);

    /** Removes a member from the group, dead or alive, but not this broker; completes as {@link #add}. */
    CompletionStage<Void> remove(BrokerId broker);
}
