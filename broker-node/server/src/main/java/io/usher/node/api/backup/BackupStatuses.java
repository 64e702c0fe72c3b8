package io.usher.node.api.backup;

import com.google.protobuf.util.Timestamps;
import io.usher.core.state.BrokerView;
import io.usher.node.backup.BackupState;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.siteconfig.section.BackupSection;
import io.usher.proto.v1.BackupStatus;
import io.usher.proto.v1.BrokerStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The backups in the status of the cluster. */
public final class BackupStatuses {

    /** A day has up to 25 hours. */
    private static final Duration MAX_AGE = Duration.ofHours(26);

    /** For so long after its start, a broker may still be writing its first backup. */
    private static final Duration FIRST_BACKUP = Duration.ofMinutes(5);

    private BackupStatuses() {}

    /** Returns the status of one broker. */
    public static BackupStatus toProto(BackupState state, Instant now) {
        BackupStatus.Builder status = BackupStatus.newBuilder()
                .setScheduled(state.isScheduled())
                .setRunning(state.isRunning())
                .setCount(state.stored().size())
                .setError(state.error().orElse(""))
                .setIncludesKeys(state.keys() == BackupState.Keys.INCLUDED)
                .setLacksPassphrase(state.isScheduled() && state.keys() == BackupState.Keys.NO_PASSPHRASE)
                .addAllOmittedFiles(state.omitted());
        state.latest()
                .ifPresent(latest -> status.setLatestFile(latest.file().toString())
                        .setLatestTime(Timestamps.fromMillis(latest.time().toEpochMilli()))
                        .setLatestBytes(latest.bytes())
                        .setOverdue(latest.time().plus(MAX_AGE).isBefore(now)));
        return status.build();
    }

    /** Warns of a site whose backups were turned off. */
    public static List<Problem> warnings(BrokerView view) {
        return isScheduled(view)
                ? List.of()
                : List.of(new Problem("backups are not scheduled", "run 'usher backup schedule'"));
    }

    /** Returns the problems with the backups of the brokers that answered. */
    public static List<Condition> conditions(List<BrokerStatus> brokers) {
        List<Condition> found = new ArrayList<>();
        List<String> holders = new ArrayList<>();
        for (BrokerStatus broker : brokers) {
            BackupStatus backups = broker.getBackups();
            if (backups.getScheduled() && !isTakingItsFirst(broker)) {
                problem("broker " + broker.getBroker(), backups)
                        .ifPresent(text ->
                                found.add(ConditionType.BACKUP_FAILING.of("brokers/" + broker.getBroker(), text)));
                if (backups.getCount() > 0 && !backups.getOverdue()) {
                    holders.add(broker.getBroker());
                }
            }
        }
        if (brokers.stream().anyMatch(broker -> broker.getBackups().getLacksPassphrase())) {
            found.add(ConditionType.BACKUP_FAILING.of(new Problem(
                    "backups lack the site's keys, because it has no passphrase for them",
                    "run 'usher backup schedule'")));
        }
        if (holders.size() == 1
                && brokers.size() > 1
                && brokers.stream().noneMatch(broker -> broker.getBackups().getRunning())) {
            found.add(ConditionType.REDUNDANCY.of(new Problem(
                    "only broker " + holders.get(0) + " reports a recent backup", "copy it to another machine")));
        }
        return found;
    }

    private static boolean isTakingItsFirst(BrokerStatus broker) {
        BackupStatus backups = broker.getBackups();
        return backups.getRunning()
                && backups.getCount() == 0
                && backups.getError().isEmpty()
                && broker.getUptime().getSeconds() < FIRST_BACKUP.toSeconds();
    }

    /** Whether the site has backups, as it does unless they were turned off. */
    public static boolean isScheduled(BrokerView view) {
        return ConfigStore.withoutSecrets(view, BackupSection.SECTION).get(BackupSection.ENABLED);
    }

    private static Optional<Problem> problem(String broker, BackupStatus backups) {
        String latest = backups.hasLatestTime()
                ? "the latest backup of " + broker + " is from " + Timestamps.toString(backups.getLatestTime())
                : broker + " has no backup yet";
        if (!backups.getError().isEmpty()) {
            return Optional.of(new Problem(latest + ", and its last attempt failed: " + backups.getError(), ""));
        }
        if (backups.getOverdue() || backups.getCount() == 0) {
            return Optional.of(new Problem(latest, "see 'usher backup list'"));
        }
        if (backups.getOmittedFilesCount() > 0) {
            return Optional.of(new Problem(
                    "the backups of " + broker + " lack " + String.join(", ", backups.getOmittedFilesList())
                            + ", which its gateway needs",
                    "give the user usher read access, or move the setting to 'usher site config'"));
        }
        return Optional.empty();
    }
}
