package io.usher.core.decide.upgrade;

import io.usher.core.decide.upgrade.AccessChange.Kind;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Finds whose access changes when every protection begins to hold, as far as the state shows it. */
public final class AccessChanges {
    /** The key of the site's configuration in which the upgrade lists them. Unsetting it dismisses them. */
    public static final String KEY = "upgrade.review";

    private static final Duration WORKING_DAY = Duration.ofHours(8);

    private final BrokerView view;
    private final Site site;

    AccessChanges(BrokerView view, Site site) {
        this.view = view;
        this.site = site;
    }

    /** Those that the upgrade will bring or has brought, unless an administrator has dealt with or dismissed them. */
    public static List<AccessChange> open(BrokerView view) {
        return view.site().map(site -> new AccessChanges(view, site).open()).orElse(List.of());
    }

    /** The rule for names that the site has after the upgrade. */
    public static NameForm namesAfter(BrokerView view) {
        return NameForm.distinct(SeparatedUsers.withDomain(view, view.site().orElseThrow()));
    }

    private List<AccessChange> open() {
        if (!site.featureLevel().covers(FeatureLevel.ALWAYS_STRICT)) {
            return coming();
        }
        List<String> listed = view.config().values(KEY);
        return Stream.of(Kind.values())
                .filter(kind -> listed.stream().anyMatch(id -> id.startsWith(kind.name())))
                .flatMap(this::find)
                .filter(change -> listed.contains(change.id()))
                .toList();
    }

    /** Those that the site's present settings lead to. */
    List<AccessChange> coming() {
        return Stream.of(Kind.values())
                .filter(this::concernsSite)
                .flatMap(this::find)
                .toList();
    }

    private boolean concernsSite(Kind kind) {
        SecuritySettings settings = site.securitySettings();
        return switch (kind) {
            case HOST_ACCOUNTS -> !settings.strict() && !settings.hostAccountRoles();
            case MACHINE -> !settings.strict();
            case TUNNELS -> !settings.closeTunnels();
            case ENROLLMENT -> settings.secondFactor().enrollUntil().isEmpty();
            case ROLE_OF_GROUP, RULE_OF_GROUP -> settings.groupsFollowDomains();
            case DOMAIN, ROLE_OF_USER -> true;
            case UNKNOWN_GROUPS, UNKNOWN_CLIENT, POOL_BLOCK -> true;
            case AUDITOR -> !settings.restrictAuditors();
        };
    }

    private Stream<AccessChange> find(Kind kind) {
        return switch (kind) {
            case HOST_ACCOUNTS -> Stream.of(new AccessChange(kind, "", "")).filter(any -> hostAccountsHaveRoles());
            case TUNNELS -> Stream.of(new AccessChange(kind, "", "")).filter(any -> hasShortTunnels());
            case ENROLLMENT ->
                Stream.of(new AccessChange(kind, "", ""))
                        .filter(any -> site.securitySettings().secondFactor().required());
            case MACHINE ->
                grants().filter(this::isOfMachine)
                        .map(grant -> new AccessChange(
                                kind, commonName(grant), grant.role().name()));
            case ROLE_OF_GROUP, RULE_OF_GROUP ->
                new LostGroupMatches(view, site).find().filter(change -> change.kind() == kind);
            case DOMAIN -> new SeparatedUsers(view, site).domains();
            case ROLE_OF_USER -> new SeparatedUsers(view, site).roles();
            case UNKNOWN_GROUPS, UNKNOWN_CLIENT -> new StricterRules(view).rules(kind);
            case POOL_BLOCK -> new StricterRules(view).blocks();
            case AUDITOR -> auditors().map(identity -> new AccessChange(kind, identity, ""));
        };
    }

    private Stream<RoleGrant> grants() {
        return view.roles().grants().stream().filter(grant -> RoleTable.OF_PEOPLE.contains(grant.role()));
    }

    private boolean hostAccountsHaveRoles() {
        return site.securitySettings().allowsRoles(SignInMethod.HOST_ACCOUNT)
                && grants().map(grant -> grant.identity().value())
                        .anyMatch(identity -> identity.startsWith("user:") || identity.startsWith("group:"))
                && usesHostAccounts();
    }

    /** A gateway's file can override the configuration, which then only the sign-ins show. */
    private boolean usesHostAccounts() {
        List<SignInMethod> used = view.security().signIns().all().stream()
                .map(signIn -> signIn.claims().method())
                .filter(method -> method != SignInMethod.CALLER)
                .distinct()
                .toList();
        List<String> chosen = view.config().values("sign-in.host-accounts");
        boolean isDefault = chosen.isEmpty()
                && used.isEmpty()
                && view.config().find("sign-in.directory.servers").isEmpty()
                && view.config().find("sign-in.oidc.issuer").isEmpty();
        return isDefault
                || chosen.contains("true")
                || used.contains(SignInMethod.HOST_ACCOUNT)
                || view.security().knownGroups().all().stream()
                        .anyMatch(known -> known.host().isPresent());
    }

    private boolean hasShortTunnels() {
        return view.roles().count(Role.PORTAL) > 0
                && site.securitySettings().signInLifetime().compareTo(WORKING_DAY) < 0;
    }

    /** Whether the grant names a machine of the site, and no person who has logged in. */
    boolean isOfMachine(RoleGrant grant) {
        String name = commonName(grant);
        return !name.isEmpty()
                && !isEnrolled(JoinPurpose.USER, name)
                && (Stream.of(JoinPurpose.BROKER, JoinPurpose.HOST, JoinPurpose.GATEWAY)
                                .anyMatch(purpose -> isEnrolled(purpose, name))
                        || view.brokers().stream()
                                .anyMatch(broker -> broker.id().value().equals(name))
                        || view.gateways().all().stream()
                                .anyMatch(gateway -> gateway.id().value().equals(name))
                        || view.hosts().stream()
                                .anyMatch(host -> host.id().value().equals(name)));
    }

    private boolean isEnrolled(JoinPurpose purpose, String name) {
        return !view.security().enrollments().of(purpose, name).isEmpty();
    }

    private static String commonName(RoleGrant grant) {
        String identity = grant.identity().value();
        return identity.startsWith("cn:") ? identity.substring("cn:".length()) : "";
    }

    private Stream<String> auditors() {
        return grants().filter(grant -> grant.role() == Role.AUDITOR)
                .map(grant -> grant.identity().value())
                .filter(identity -> Stream.of(Role.ADMIN, Role.OPERATOR, Role.REPORTER)
                        .noneMatch(view.roles().rolesOf(List.of(identity))::contains));
    }
}
