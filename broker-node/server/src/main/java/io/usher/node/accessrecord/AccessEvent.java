package io.usher.node.accessrecord;

import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;

/**
 * One line of the access record. Texts are empty where they do not apply or are unknown.
 *
 * @param time log time in milliseconds since 1970
 * @param detail the reason of a failure or an end, or how something was done
 * @param count how often it happened; above 1 only for failures that were reported together
 */
public record AccessEvent(
        EventPosition position, long time, AccessKind kind, Who who, What what, String detail, int count) {

    /**
     * The person or machine that an event is about.
     *
     * @param address network address of the client
     * @param client name of the client's machine
     * @param gateway through which the client came
     */
    public record Who(String user, String address, String client, String gateway) {
        static Who of(UserName user, ClientInfo client) {
            return new Who(user.value(), client.address(), client.name(), client.gateway());
        }

        static Who of(String user, String address) {
            return new Who(user, address, "", "");
        }
    }

    /** The ids of what was used. */
    public record What(String resource, String host, String session) {
        static final What NOTHING = new What("", "", "");
    }

    /** The same event without anything that identifies a person. A session's id would lead to its user. */
    public AccessEvent withoutNames() {
        return new AccessEvent(
                position,
                time,
                kind,
                new Who("", "", "", who.gateway()),
                new What(what.resource(), what.host(), ""),
                detail,
                count);
    }
}
