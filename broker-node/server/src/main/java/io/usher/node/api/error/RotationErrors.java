package io.usher.node.api.error;

import io.grpc.Status.Code;
import io.usher.node.api.error.ErrorTable.Row;
import java.util.Map;
import java.util.Optional;

/** Entries of the error table about the rotation of the site's CAs, and the certificates that they issue. */
final class RotationErrors {

    private RotationErrors() {}

    /** Returns the entries by reason, without the prefix. */
    static Map<String, Row> rows() {
        return Map.of(
                "ROTATION_IN_PROGRESS",
                row("the site's CA is being rotated; 'usher ca status' shows what the rotation waits for, try again"
                        + " when it is done"),
                "ROTATION_IN_OTHER_PHASE",
                row("no rotation of the site's CA is in the phase {expected}; 'usher ca status' shows how far it is"),
                "ROTATION_LOCKS_OUT",
                row("a rotation would lock out {holders}, whose keys the site has not recorded; start them, or"
                        + " add --force and have them join again"),
                "REVOCATION_INCOMPLETE",
                row("the latest certificates are still valid; revoke them again"),
                "CREDENTIAL_EXISTS",
                new Row(
                        Code.ALREADY_EXISTS,
                        "credential {credential} exists; 'usher credential rotate' gives it a new key",
                        Optional.empty()),
                "CREDENTIAL_NOT_FOUND",
                new Row(
                        Code.NOT_FOUND,
                        "credential {credential} does not exist; 'usher credential list' shows those that do",
                        Optional.empty()),
                "AUTHORITY_EXTERNAL",
                row("broker {broker} has no CA of its own, because it uses external certificates (api-tls, peer-tls)"
                        + " or none; to change your own CA, add the new one to every CA file, replace the"
                        + " certificates, then remove the old one"));
    }

    private static Row row(String message) {
        return new Row(Code.FAILED_PRECONDITION, message, Optional.empty());
    }
}
