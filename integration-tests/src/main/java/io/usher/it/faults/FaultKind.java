package io.usher.it.faults;

import io.usher.it.bench.UsherSite;
import io.usher.it.cluster.ClusterBuilder;
import java.util.Locale;

/** The faults and changes, in the order of the table. */
enum FaultKind {
    NOTHING("no fault, for comparison", Site.PLAIN),
    KILL("primary killed", Site.PLAIN),
    STOP("primary shut down", Site.PLAIN),
    PAUSE("primary paused", Site.PLAIN),
    PARTITION("primary cut off from the others", Site.RELAYED),
    HANG("disk of the primary hangs", Site.ON_DISKS),
    FULL("disk of the primary full", Site.ON_DISKS),
    PROMOTE("promotion", Site.PLAIN),
    FAILBACK("failback", Site.PLAIN),
    ADD("broker added", Site.PLAIN),
    REMOVE("broker removed", Site.PLAIN);

    private final String title;
    private final Site site;

    FaultKind(String title, Site site) {
        this.title = title;
        this.site = site;
    }

    /** The brokers that a trial needs. */
    enum Site {
        PLAIN {
            @Override
            ClusterBuilder with(ClusterBuilder cluster) {
                return cluster;
            }
        },
        RELAYED {
            @Override
            ClusterBuilder with(ClusterBuilder cluster) {
                return cluster.withRelays();
            }
        },
        ON_DISKS {
            @Override
            ClusterBuilder with(ClusterBuilder cluster) {
                return cluster.onDisksOfTheirOwn();
            }
        };

        abstract ClusterBuilder with(ClusterBuilder cluster);
    }

    /** Returns the name for the command line. */
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name for the table. */
    String title() {
        return title;
    }

    Site site() {
        return site;
    }

    FaultInjection on(UsherSite brokers) {
        return switch (this) {
            case NOTHING -> new NoFault();
            case KILL -> PrimaryFault.kill(brokers);
            case STOP -> PrimaryFault.stop(brokers);
            case PAUSE -> PrimaryFault.pause(brokers);
            case PARTITION -> PrimaryFault.cutOff(brokers);
            case HANG -> PrimaryFault.freezeDisk(brokers);
            case FULL -> new FullDisk(brokers);
            case PROMOTE -> new PromotionTrial(brokers);
            case FAILBACK -> new Failback(brokers);
            case ADD -> MembershipChange.addition(brokers);
            case REMOVE -> MembershipChange.removal(brokers);
        };
    }
}
