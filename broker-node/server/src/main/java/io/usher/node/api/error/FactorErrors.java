package io.usher.node.api.error;

import io.grpc.Status.Code;
import io.usher.node.api.error.ErrorTable.Row;
import java.util.Map;
import java.util.Optional;

/** Entries of the error table about second factors. */
final class FactorErrors {

    private FactorErrors() {}

    /** Returns the entries by reason, without the prefix. */
    static Map<String, Row> rows() {
        return Map.of(
                "SECOND_FACTOR_REQUIRED",
                row("this site requires a second factor; sign in at a portal and show one"),
                "SECOND_FACTOR_LOCKED",
                row("too many wrong codes; try again in {seconds} seconds, or use a passkey"),
                "SECOND_FACTOR_ENROLLMENT_CLOSED",
                row("this sign-in may not enroll a second factor; ask the help desk for a link from"
                        + " 'usher second-factor reset'"),
                "SECOND_FACTOR_KEY_MISSING",
                row("no broker that answers has the key that seals the user's secret; copy"
                        + " second-factor-keys/{key}.key into a broker's storage directory, or reset the"
                        + " user"));
    }

    private static Row row(String text) {
        return new Row(Code.FAILED_PRECONDITION, text, Optional.empty());
    }
}
