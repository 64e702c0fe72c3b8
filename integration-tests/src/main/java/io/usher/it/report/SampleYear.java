package io.usher.it.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/** Writes a broker's access record of a year, in its stored format: 1,000 users work on each of 365 days. */
final class SampleYear {
    static final int USERS = 1_000;
    static final int DAYS = 365;

    /** What each user does, at intervals of an hour. */
    private static final List<String> WORKING_DAY = List.of(
            "SIGN_IN_FAILED wrong-password",
            "SIGN_IN directory",
            "LAUNCH new-session",
            "CONNECT ticket",
            "DISCONNECT ",
            "LAUNCH existing-session",
            "CONNECT ticket",
            "DISCONNECT ",
            "SESSION_END gone-from-host",
            "SIGN_OUT by-user");

    static final long EVENTS = (long) USERS * DAYS * WORKING_DAY.size();

    private static final int RESOURCES = 20;
    private static final int HOSTS = 40;

    private long revision;
    private long time;

    private SampleYear() {}

    /** Replaces the record of a stopped broker with the days before today, and returns its size in bytes. */
    static long write(Path directory) throws IOException {
        SampleYear year = new SampleYear();
        StringBuilder files = new StringBuilder();
        long bytes = 0;
        for (int back = DAYS; back > 0; back--) {
            LocalDate day = LocalDate.now(ZoneOffset.UTC).minusDays(back);
            long first = year.revision + 1;
            Path file = Files.writeString(directory.resolve(day + "." + first + ".events"), year.lines(day));
            files.append("file " + day + " " + first + " " + year.revision + " " + Files.size(file) + "\n");
            bytes += Files.size(file);
        }
        String checkpoint = "usher access record 1\nrevision " + year.revision + " " + year.time + " 0\n" + files;
        Files.writeString(directory.resolve("checkpoint"), checkpoint + "checksum " + checksum(checkpoint) + "\n");
        return bytes;
    }

    static String user(int number) {
        return "user" + number + "@corp.example";
    }

    private CharSequence lines(LocalDate day) {
        StringBuilder lines = new StringBuilder();
        long firstRevision = revision;
        for (int step = 0; step < WORKING_DAY.size(); step++) {
            long hour = day.atTime(7 + step, 0).toInstant(ZoneOffset.UTC).toEpochMilli();
            String[] kindAndDetail = WORKING_DAY.get(step).split(" ", -1);
            for (int user = 0; user < USERS; user++) {
                time = hour + user * 1_000L;
                String what = kindAndDetail[0].startsWith("SIGN_")
                        ? "\t\t"
                        : "application-" + user % RESOURCES + "\thost-" + user % HOSTS + "\ts-" + (firstRevision + user)
                                + "-0";
                String fields = "\t" + ++revision + "\t0\t0\t" + time + "\t" + kindAndDetail[0] + "\t" + user(user)
                        + "\t10.1." + user / 250 + "." + user % 250 + "\t\tgateway-1\t" + what + "\t" + kindAndDetail[1]
                        + "\t1";
                lines.append(HexFormat.of().toHexDigits((int) checksum(fields)))
                        .append(fields)
                        .append('\n');
            }
        }
        return lines;
    }

    private static long checksum(String text) {
        CRC32C sum = new CRC32C();
        sum.update(text.getBytes(StandardCharsets.UTF_8));
        return sum.getValue();
    }
}
