package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.LabelText;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.UserDomains;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The site in a table. */
public final class SiteTable {

    private static final SettingColumns<Site> SETTINGS = new SettingColumns<>(Site.getDescriptor());
    private static final TableLayout<Site> VIEW = SETTINGS.layout(
            Site::getName,
            List.of(
                    Column.of("SITE", Site::getSiteId),
                    SETTINGS.of("DISPLAY-NAME"),
                    SETTINGS.of("HOST-LEASE"),
                    SETTINGS.of("LOST-AFTER"),
                    SETTINGS.wide("RECONNECT"),
                    Column.wide(
                            "USER-LIMIT",
                            site -> Wording.limit(site.getUserSessionLimit(), site.getOverUserSessionLimit())),
                    SETTINGS.wide("HOST-WEIGHT"),
                    SETTINGS.wide("MAX-PER-HOST"),
                    SETTINGS.wide("PENDING-LIMIT"),
                    SETTINGS.wide("LINGER"),
                    SETTINGS.wide("DISCONNECTED"),
                    Column.wide("CLIENT-ZONES", site -> LabelText.ofZones(site.getClientZonesList())),
                    Column.wide("USER-DOMAINS", SiteTable::userDomains),
                    Column.wide("FEATURE-LEVEL", site -> Integer.toString(site.getFeatureLevel())),
                    Column.wide("ETAG", Site::getEtag)));

    private SiteTable() {}

    /** As the options take them: {@code keep corp=corp.example}. */
    private static String userDomains(Site site) {
        return Stream.concat(
                        Stream.of(
                                        Wording.word(site.getUserDomains()),
                                        site.getUserDomains() == UserDomains.USER_DOMAINS_KEEP
                                                ? ""
                                                : site.getOwnDomain())
                                .filter(word -> !word.isEmpty()),
                        site.getDomainAliasesList().stream().map(alias -> alias.getAlias() + "=" + alias.getDomain()))
                .collect(Collectors.joining(" "));
    }

    public static TableLayout<Site> view() {
        return VIEW;
    }
}
