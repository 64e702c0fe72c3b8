package io.usher.node.nla;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.OptionalInt;

/** Collects the bytes of a host into CredSSP messages. A host sends one at a time, and then waits. */
final class HostMessages {

    /** Earlier versions let a man in the middle run code on the host (CVE-2018-0886). */
    private static final int OLDEST_VERSION = 5;

    private ByteString unfinished = ByteString.EMPTY;

    /** Returns the message that these bytes complete, if any. */
    Optional<TsRequest> add(ByteString bytes) throws NlaException {
        unfinished = unfinished.concat(bytes);
        OptionalInt size = TsRequest.size(unfinished);
        if (size.isEmpty() || unfinished.size() < size.getAsInt()) {
            return Optional.empty();
        }
        if (unfinished.size() > size.getAsInt()) {
            throw NlaException.malformed("one CredSSP message at a time");
        }
        TsRequest message = TsRequest.parse(unfinished);
        unfinished = ByteString.EMPTY;
        if (message.version() < OLDEST_VERSION) {
            throw new NlaException(
                    NlaException.Kind.OUTDATED_HOST,
                    "the host has CredSSP version " + message.version() + ", which is open to CVE-2018-0886");
        }
        return Optional.of(message);
    }
}
