package io.usher.node.replication;

/**
 * Is notified when this broker becomes the ready primary, and when it stops being it. Calls come one at a time and must
 * return soon; a started term is ended before the next one starts.
 */
public interface PrimaryListener {

    void started(PrimaryTerm term);

    void ended(PrimaryTerm term);
}
