package io.usher.node.broker;

import io.usher.core.model.LogTime;
import io.usher.core.model.broker.RaisedLog;
import io.usher.core.model.broker.SiteId;
import io.usher.node.telemetry.LogThreshold;
import io.usher.node.telemetry.Logging;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the log levels that administrators have set for the brokers of this process, and the configured levels once
 * those expire. Where sites set different levels for the same category the more verbose one holds, and a site without a
 * setting counts with the configured level: no site can silence the log of another. Thread-safe.
 */
final class TemporaryLogLevels {

    private static final Logger LOG = LoggerFactory.getLogger(TemporaryLogLevels.class);

    private final LogThreshold configured;
    private final int sites;
    private final LongSupplier epochMillis;
    /** By site; guarded by this. */
    private final Map<SiteId, RaisedLog> inForce = new TreeMap<>(Comparator.comparing(SiteId::value));
    /** Sites that are no longer served here; guarded by this. */
    private final Set<SiteId> gone = new HashSet<>();

    /**
     * Begins with the configured level.
     *
     * @param sites how many this process serves when it starts
     * @param epochMillis the time; log time stands still on an idle site, and must not keep a level in force
     */
    TemporaryLogLevels(LogThreshold configured, int sites, LongSupplier epochMillis) {
        this.configured = configured;
        this.sites = sites;
        this.epochMillis = epochMillis;
    }

    /** Applies the level that a site currently sets for its broker in this process. */
    synchronized void heed(SiteId site, Optional<RaisedLog> said, LogTime now) {
        LogTime latest = now.max(new LogTime(epochMillis.getAsLong()));
        Optional<RaisedLog> due = said.filter(raised -> !raised.isOver(latest) && !gone.contains(site));
        if (due.equals(Optional.ofNullable(inForce.get(site)))) {
            return;
        }
        inForce.values().stream().map(RaisedLog::category).forEach(Logging::unset);
        due.ifPresentOrElse(raised -> inForce.put(site, raised), () -> inForce.remove(site));
        setAll();
        // Warnings are logged at every level that can be set, except errors only.
        LOG.warn(
                "log level of site {}: {}",
                site,
                due.map(raised -> raised.level() + " for "
                                + (raised.category().isEmpty() ? "everything" : raised.category()) + " for "
                                + raised.lasting())
                        .orElseGet(() -> configured + ", as configured"));
    }

    /** Removes the setting of a site that is no longer served here; the remaining sites decide. */
    synchronized void leave(SiteId site) {
        heed(site, Optional.empty(), LogTime.ZERO);
        gone.add(site);
        // All remaining sites may have asked for less.
        setAll();
    }

    private void setAll() {
        Logging.start(configured);
        // The setting for all categories comes first.
        inForce.values().stream().map(RaisedLog::category).distinct().sorted().forEach(this::set);
    }

    private void set(String category) {
        List<LogThreshold> said = inForce.values().stream()
                .filter(raised -> covers(raised.category(), category))
                .map(raised -> level(raised, category))
                .toList();
        LogThreshold highest = Collections.max(said);
        boolean isAgreed = said.size() == sites - gone.size();
        if (isAgreed || highest.compareTo(Logging.meaning(configured, category)) >= 0) {
            Logging.set(highest, category);
        }
    }

    private static boolean covers(String category, String part) {
        return category.isEmpty() || part.equals(category) || part.startsWith(category + ".");
    }

    /** A setting for all categories gives libraries a less verbose level than a setting that names one. */
    private static LogThreshold level(RaisedLog raised, String category) {
        LogThreshold level = LogThreshold.valueOf(raised.level().name());
        return raised.category().isEmpty() ? Logging.meaning(level, category) : level;
    }
}
