package io.usher.it.history;

import com.google.protobuf.Message;
import io.usher.core.command.RefusalReason;
import io.usher.proto.v1.ConnectResponse.InventoryTaken;
import java.util.Map;

/** The answer that a command must get according to the log. */
sealed interface ExpectedAnswer {

    /**
     * The command succeeded.
     *
     * @param body the object in the API's answer: a session, an assignment without its ticket, a pool …
     */
    record Done(Message body) implements ExpectedAnswer {}

    /**
     * A partial inventory was taken.
     *
     * @param full what a full inventory without news gets instead: the same with every session of the host
     */
    record Partial(InventoryTaken own, InventoryTaken full) implements ExpectedAnswer {}

    /**
     * The command was refused.
     *
     * @param details variable parts of the message
     */
    record Refused(RefusalReason reason, Map<String, String> details) implements ExpectedAnswer {

        public Refused {
            details = Map.copyOf(details);
        }
    }
}
