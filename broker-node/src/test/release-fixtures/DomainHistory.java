package io.usher.core.history;

import io.usher.core.command.AssignSession;
import io.usher.core.command.ChangeSettings;
import io.usher.core.command.Command;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.RecordSignInFailures;
import io.usher.core.command.ReportInventory;
import io.usher.core.command.UpdateFolder;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.command.UpdateSite;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.health.HealthReport;
import io.usher.core.model.health.LogonCause;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.health.LogonResult;
import io.usher.core.model.resource.Criterion;
import io.usher.core.model.resource.CriterionKind;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.FilterEffect;
import io.usher.core.model.resource.FilterRule;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.FolderSettings;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.security.DomainAlias;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInFailure;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.UserDomains;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.state.BrokerView;
import io.usher.core.transcript.Step;
import io.usher.core.transcript.StepText;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Random histories with what the usual ones lack: users and groups with '@' or '\', every combination of protections,
 * and the causes of failed logons and sign-ins.
 */
public final class DomainHistory {

    private static final FolderId FOLDER = new FolderId("gate");
    private static final ResourceId RESOURCE = new ResourceId("gated");
    private static final int OPENING_STEPS = 40;

    private static final List<String> USERS =
            List.of("ann", "ann@corp.example", "CORP\\ann", "ann@other.example", "OTHER\\Ann", "bob", "CORP\\bob");
    private static final List<String> GROUPS = List.of(
            "IT",
            "IT@Home-Office",
            "it@corp.example",
            "CORP\\IT",
            "OTHER\\IT",
            "CORP+IT",
            "@IT",
            "IT\\",
            "cn=Sales\\, IT,dc=corp,dc=example",
            "cn=IT@Home,dc=corp,dc=example");
    private static final List<UserDomains> DOMAINS = List.of(
            UserDomains.DROPPED,
            UserDomains.KEPT,
            new UserDomains(true, List.of(new DomainAlias("CORP", "corp.example"))),
            new UserDomains(
                    true, List.of(new DomainAlias("", "corp.example"), new DomainAlias("CORP", "corp.example"))));

    private final HistoryGenerator usual;
    private final Chance chance;
    private int steps;

    private DomainHistory(int seed) {
        usual = new HistoryGenerator(seed);
        chance = new Chance(-seed);
    }

    public static Function<BrokerView, Step> of(int seed) {
        return new DomainHistory(seed)::next;
    }

    private Step next(BrokerView view) {
        Step step = usual.next(view);
        if (step.command() instanceof ReportInventory inventory) {
            return instead(step, withCauses(inventory, view));
        }
        return ++steps > OPENING_STEPS && chance.percent(60) ? instead(step, command(view)) : step;
    }

    private static Step instead(Step step, Command command) {
        return new Step(step.position(), step.proposed(), step.request(), command);
    }

    private Command command(BrokerView view) {
        if (view.folder(FOLDER).isEmpty()) {
            return new StepText().read("CreateFolder id=gate").command();
        }
        if (view.resource(RESOURCE).isEmpty()) {
            return new StepText().read("CreateResource id=gated pools=[p1] folder=gate").command();
        }
        UserName user = new UserName(chance.oneOf(USERS));
        return switch (chance.between(1, 16)) {
            case 1 -> protections(view.securitySettings());
            case 2 -> new ChangeSettings(List.of(protections(view.securitySettings()), rules()), steps);
            case 3 -> new UpdateSite(Optional.empty(), "Site", SiteSettings.DEFAULTS.with(chance.oneOf(DOMAINS)));
            case 4, 5 -> rules();
            case 6 -> signIn(user);
            case 7 -> failedSignIn(user);
            default -> assign(user);
        };
    }

    private Command protections(SecuritySettings old) {
        return new UpdateSecuritySettings(
                Optional.empty(),
                new SecuritySettings(
                        chance.percent(50),
                        chance.percent(50),
                        old.signInLifetime(),
                        old.signInIdleTimeout(),
                        old.accessRecordRetentionDays(),
                        old.portalUrl(),
                        old.secondFactor(),
                        chance.percent(50),
                        chance.percent(50),
                        chance.percent(50),
                        chance.percent(50),
                        chance.percent(50)));
    }

    private Command rules() {
        List<FilterRule> rules = IntStream.range(0, chance.between(1, 3))
                .mapToObj(n -> new FilterRule("rule" + n, effect(), List.of(criterion())))
                .toList();
        Filter filter = new Filter(rules, effect());
        return new UpdateFolder(
                FOLDER, Optional.empty(), new FolderSettings("", ResourceState.ENABLED, "", Optional.empty(), filter));
    }

    private FilterEffect effect() {
        return chance.oneOf(List.of(FilterEffect.values()));
    }

    private Criterion criterion() {
        return chance.percent(80)
                ? new Criterion(CriterionKind.GROUP, chance.percent(25), List.of(chance.oneOf(GROUPS)))
                : new Criterion(CriterionKind.USER, chance.percent(25), List.of(chance.oneOf(USERS)));
    }

    private List<GroupName> groups() {
        return Stream.generate(() -> new GroupName(chance.oneOf(GROUPS)))
                .limit(chance.between(0, 2))
                .distinct()
                .toList();
    }

    private Command assign(UserName user) {
        List<GroupName> groups = groups();
        return new AssignSession(
                user,
                RESOURCE,
                ClientInfo.UNKNOWN,
                groups,
                Optional.empty(),
                false,
                groups.isEmpty(),
                Optional.empty(),
                List.of());
    }

    private Command signIn(UserName user) {
        return new CreateSignIn(
                "%064x".formatted(steps),
                new SignInClaims(user, groups(), SignInMethod.DIRECTORY, "", List.of(), List.of(), Optional.empty()));
    }

    private Command failedSignIn(UserName user) {
        SignInFailure.Reason reason = chance.oneOf(List.of(SignInFailure.Reason.values()));
        return new RecordSignInFailures(
                List.of(new SignInFailure(Optional.of(user), reason, new SignInSource("192.0.2.7", "m1"), 1)), 0);
    }

    private Command withCauses(ReportInventory inventory, BrokerView view) {
        List<LogonResult> logons = view.sessionsOn(inventory.host()).stream()
                .filter(session -> chance.percent(30))
                .map(session -> new LogonResult(
                        session.id(), LogonOutcome.NO_DESKTOP, Optional.of(chance.oneOf(List.of(LogonCause.values())))))
                .toList();
        return logons.isEmpty() ? inventory : inventory.with(new HealthReport(List.of(), logons));
    }
}
