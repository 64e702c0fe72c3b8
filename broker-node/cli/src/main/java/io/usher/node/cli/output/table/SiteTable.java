package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.LabelText;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Site;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The site in a table. */
public final class SiteTable {
    private static final TableLayout<Site> VIEW = new TableLayout<>(
            Site::getName,
            List.of(
                    Column.of("SITE", Site::getSiteId),
                    Column.of("DISPLAY-NAME", Site::getDisplayName),
                    Column.of("HOST-LEASE", site -> Wording.span(site.getHostLease())),
                    Column.of("LOST-AFTER", site -> Wording.span(site.getLostAfter())),
                    Column.wide("RECONNECT", site -> Wording.word(site.getReconnectMatch())),
                    Column.wide(
                            "USER-LIMIT",
                            site -> Wording.limit(site.getUserSessionLimit(), site.getOverUserSessionLimit())),
                    Column.wide("HOST-WEIGHT", site -> Wording.limit(site.getHostWeight() > 0, site.getHostWeight())),
                    Column.wide(
                            "MAX-PER-HOST",
                            site -> Wording.limit(site.getMaxSessionsPerHost() > 0, site.getMaxSessionsPerHost())),
                    Column.wide(
                            "PENDING-LIMIT",
                            site -> Wording.limit(site.hasPendingLogonLimit(), site.getPendingLogonLimit())),
                    Column.wide("LINGER", site -> Wording.timeout(site.hasLingerTimeout(), site.getLingerTimeout())),
                    Column.wide(
                            "DISCONNECTED",
                            site -> Wording.timeout(site.hasDisconnectedTimeout(), site.getDisconnectedTimeout())),
                    Column.wide("CLIENT-ZONES", site -> LabelText.ofZones(site.getClientZonesList())),
                    Column.wide("USER-DOMAINS", SiteTable::userDomains),
                    Column.wide("FEATURE-LEVEL", site -> Integer.toString(site.getFeatureLevel())),
                    Column.wide("ETAG", Site::getEtag)));

    private SiteTable() {}

    /** As the options take them: {@code keep corp=corp.example}. */
    private static String userDomains(Site site) {
        return Stream.concat(
                        Stream.of(Wording.word(site.getUserDomains())),
                        site.getDomainAliasesList().stream().map(alias -> alias.getAlias() + "=" + alias.getDomain()))
                .collect(Collectors.joining(" "));
    }

    public static TableLayout<Site> view() {
        return VIEW;
    }
}
