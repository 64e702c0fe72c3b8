package io.usher.node.power.clone;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import io.usher.core.model.power.Presence;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** What a clone carries on its hypervisor, so that no other machine is taken for it. */
public record Mark(String site, String host, String uuid) {
    private static final String PREFIX = "usher:";

    /** Whether a text is the mark of any clone of the site. */
    public static boolean isOfSite(String text, String site) {
        return text.startsWith(PREFIX + site + ":");
    }

    /** Empty unless the text is the mark of a clone of the site. */
    public static Optional<Mark> parse(String text, String site) {
        List<String> parts = Splitter.on(':').splitToList(text);
        return isOfSite(text, site) && parts.size() == 4
                ? Optional.of(new Mark(site, parts.get(2), parts.get(3)))
                : Optional.empty();
    }

    public String text() {
        return PREFIX + site + ":" + host + ":" + uuid;
    }

    /** @param found the mark of the machine that has this clone's id; empty if it has none */
    Presence judge(String found) {
        return found.equals(text()) ? Presence.OURS : Presence.FOREIGN;
    }

    /** A locally administered address. All clones of a host have the same, so that DHCP leases do not pile up. */
    String mac(int adapter) {
        byte[] hash = Hashing.sha256()
                .hashString(site + "/" + host + "/" + adapter, StandardCharsets.UTF_8)
                .asBytes();
        return "02:" + HexFormat.ofDelimiter(":").formatHex(hash, 0, 5);
    }
}
