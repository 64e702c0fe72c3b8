package io.usher.node.backup;

import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.BackupSection;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Optional;

/**
 * The site's settings for daily backups.
 *
 * @param keep how many daily backups each broker keeps, and how many extra ones
 * @param passphrase without one, backups have no keys
 */
public record BackupSchedule(LocalTime time, ZoneId zone, long keep, Optional<String> passphrase) {

    /** Returns the schedule in the values of its section; empty if backups are off. */
    public static Optional<BackupSchedule> of(ConfigValues values) {
        return Optional.of(new BackupSchedule(
                        values.get(BackupSection.TIME),
                        values.get(BackupSection.TIME_ZONE),
                        values.get(BackupSection.KEEP),
                        values.find(BackupSection.PASSPHRASE)))
                .filter(schedule -> values.get(BackupSection.ENABLED));
    }

    /** Returns the latest scheduled time that is not after now. Each day has one, even if the clocks change. */
    Instant lastDue(Instant now) {
        LocalDate day = LocalDate.ofInstant(now, zone);
        while (on(day).isAfter(now)) {
            day = day.minusDays(1);
        }
        return on(day);
    }

    private Instant on(LocalDate day) {
        return day.atTime(time).atZone(zone).toInstant();
    }

    @Override
    public String toString() {
        return "daily at " + time + " " + zone;
    }
}
