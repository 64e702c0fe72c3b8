package io.usher.core.state;

import io.usher.core.command.Reply;
import io.usher.core.model.LogTime;
import io.usher.core.model.StoredName;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.SessionRequest;

/**
 * The result of a place in the queue, kept so that a client that lost its broker can get it from another one.
 *
 * @param ended log time
 * @param outcome the assignment, or why there is none
 */
public record EndedWait(
        QueueEntryId entry, @StoredName("wish") SessionRequest sessionRequest, LogTime ended, Reply outcome) {}
