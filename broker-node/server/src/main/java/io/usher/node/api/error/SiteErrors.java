package io.usher.node.api.error;

import io.grpc.Status.Code;
import io.usher.node.api.error.ErrorTable.Row;
import java.util.Map;
import java.util.Optional;

/** Entries of the error table about the site as a whole: which site is meant, and its feature level. */
final class SiteErrors {

    private SiteErrors() {}

    /** Returns the entries by reason, without the prefix. */
    static Map<String, Row> rows() {
        return Map.of(
                "SITE_NOT_SERVED",
                row(
                        Code.NOT_FOUND,
                        "site {site} is not served here; expected one of: {served}; name one of these in the header"
                                + " usher-site, or ask brokers of site {site}"),
                "CLOCKS_DIFFER",
                row(
                        Code.FAILED_PRECONDITION,
                        "the clock of broker {broker} is {difference} of the broker that was asked; synchronize the"
                                + " clocks of all brokers with NTP, then try again"),
                "SITE_NOT_NAMED",
                row(
                        Code.INVALID_ARGUMENT,
                        "several sites are served here and the call does not say which it means, expected one of:"
                                + " {served}; name one of these in the header usher-site"));
    }

    /** The same for upgrades. */
    static Map<String, Row> upgradeRows() {
        return Map.of(
                "FEATURE_LEVEL_TOO_LOW",
                row(
                        Code.FAILED_PRECONDITION,
                        "this needs feature level {needed}, the site is at {found}; finish the upgrade:"
                                + " 'usher cluster status' names the machines that it waits for"),
                "FEATURE_LEVEL_LOWERED",
                row(
                        Code.FAILED_PRECONDITION,
                        "the site is at feature level {level}, which is never lowered, found {asked}; to go back,"
                                + " restore a backup from before the upgrade into a new site"),
                "FEATURE_LEVEL_HELD_BACK",
                row(
                        Code.FAILED_PRECONDITION,
                        "the site stays at feature level {level}: {asked} is not supported by {held_back_by}; start or"
                                + " upgrade these brokers, or remove them"),
                "UPGRADE_BACKUP_FAILED",
                row(
                        Code.FAILED_PRECONDITION,
                        "the feature level was not raised, because the backup before it failed: {detail}; check the"
                                + " disk of the storage directory"),
                "PROGRAM_TOO_OLD",
                row(
                        Code.FAILED_PRECONDITION,
                        "this {program} is older than release {oldest}, and the brokers run {version}; install that"
                                + " on its machine"),
                "BROKER_TOO_OLD",
                row(
                        Code.FAILED_PRECONDITION,
                        "broker {broker} supports feature levels up to {highest}, the site is at {level}; install a"
                                + " newer version there"));
    }

    private static Row row(Code code, String message) {
        return new Row(code, message, Optional.empty());
    }
}
