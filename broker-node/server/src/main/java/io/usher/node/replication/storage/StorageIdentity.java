package io.usher.node.replication.storage;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32;

/**
 * The owner of a storage directory, from its first file.
 *
 * @param storage random id from the first start, which distinguishes the directory from any other of the same broker
 * @param joined whether the broker joined an existing site: then it must never found one
 * @param alone whether the broker founds its site alone, whatever other brokers the configuration names: it is the only
 *     one left
 * @param origin the backup that the site was founded from
 * @param formatted whether Ratis has written there, so that an empty log is a loss and not a beginning
 * @param agreement the Raft group; empty for directories of releases before 0.2.0, and before it is agreed on
 */
record StorageIdentity(
        SiteId site,
        BrokerId broker,
        UUID storage,
        boolean joined,
        boolean alone,
        Optional<SiteOrigin> origin,
        boolean formatted,
        Optional<GroupAgreement> agreement) {

    /** Version of the layout of the directory. */
    static final int FORMAT_VERSION = 1;

    static StorageIdentity create(SiteId site, BrokerId broker, boolean joined, Optional<SiteOrigin> origin) {
        return new StorageIdentity(site, broker, UUID.randomUUID(), joined, false, origin, false, Optional.empty());
    }

    /** Identity of a broker that is the only one left of a site, and begins another one. */
    static StorageIdentity alone(SiteId site, BrokerId broker, SiteOrigin origin) {
        return new StorageIdentity(
                site, broker, UUID.randomUUID(), false, true, Optional.of(origin), false, Optional.empty());
    }

    StorageIdentity withFormatted() {
        return new StorageIdentity(site, broker, storage, joined, alone, origin, true, agreement);
    }

    StorageIdentity with(GroupAgreement agreed) {
        return new StorageIdentity(site, broker, storage, joined, alone, origin, formatted, Optional.of(agreed));
    }

    /** Whether the founders of the site have yet to agree on its group. */
    boolean isUndecided() {
        boolean isFounder = !joined && !alone && !formatted;
        return isFounder && agreement.filter(GroupAgreement::complete).isEmpty();
    }

    /**
     * The Raft group. Before 0.2.0 brokers did not agree on it by messages: it follows from the site and from the
     * backup that was restored.
     */
    UUID group() {
        return agreement.map(GroupAgreement::group).orElseGet(() -> {
            String name = "usher-site:" + site.value()
                    + origin.map(from -> "@" + from).orElse("");
            return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        });
    }

    byte[] toBytes() {
        String body = "# Storage of an Usher broker. Do not edit.\n"
                + "format=" + FORMAT_VERSION + "\n"
                + "site=" + site + "\n"
                + "broker=" + broker + "\n"
                + "storage=" + storage + "\n"
                + "joined=" + joined + "\n"
                // Written only when true: versions that do not know the field can read all other directories.
                + (alone ? "alone=true\n" : "")
                + origin.map(from -> "origin=" + from + "\n").orElse("")
                + agreement.map(GroupAgreement::toText).orElse("")
                + "formatted=" + formatted + "\n";
        return (body + "checksum=" + checksum(body) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** @param file name for the error texts */
    static StorageIdentity parse(byte[] bytes, Path file) throws StorageRefusedException {
        String text = new String(bytes, StandardCharsets.UTF_8);
        int checksumLine = text.lastIndexOf("checksum=");
        Map<String, String> values = values(text.lines().toList());
        if (checksumLine < 0
                || !checksum(text.substring(0, checksumLine)).equals(values.getOrDefault("checksum", ""))) {
            throw new StorageRefusedException(file + " is damaged: its checksum does not match. Restore this"
                    + " one file from a copy, which never changes once the broker has run. Without one: "
                    + StorageRefusedException.REPLACE);
        }
        String format = values.getOrDefault("format", "");
        if (!format.equals(String.valueOf(FORMAT_VERSION))) {
            throw new StorageRefusedException(file + " must have format " + FORMAT_VERSION + ", found " + format
                    + "; start the version that wrote it, or a newer one that still reads it");
        }
        try {
            return new StorageIdentity(
                    new SiteId(values.getOrDefault("site", "")),
                    new BrokerId(values.getOrDefault("broker", "")),
                    UUID.fromString(values.getOrDefault("storage", "")),
                    // Missing in directories that were filled before brokers could join.
                    Boolean.parseBoolean(values.getOrDefault("joined", "")),
                    Boolean.parseBoolean(values.getOrDefault("alone", "")),
                    Optional.ofNullable(values.get("origin")).map(SiteOrigin::parse),
                    Boolean.parseBoolean(values.getOrDefault("formatted", "")),
                    GroupAgreement.parse(values));
        } catch (IllegalArgumentException e) {
            throw new StorageRefusedException(file + " is damaged: " + e.getMessage(), e);
        }
    }

    private static Map<String, String> values(List<String> lines) {
        Map<String, String> values = new HashMap<>();
        for (String line : lines) {
            int equals = line.indexOf('=');
            if (equals > 0 && !line.startsWith("#")) {
                values.put(line.substring(0, equals), line.substring(equals + 1));
            }
        }
        return values;
    }

    private static String checksum(String text) {
        CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
