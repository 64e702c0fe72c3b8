package io.usher.core.state.audit;

import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.EndJobs;
import io.usher.core.command.MoveHost;
import io.usher.core.command.Reply;
import io.usher.core.command.ResumePool;
import io.usher.core.command.SetLogTime;
import io.usher.core.command.SignOutUser;
import io.usher.core.event.AccountsLinked;
import io.usher.core.event.CredentialChanged;
import io.usher.core.event.Event;
import io.usher.core.event.GatewayRemoved;
import io.usher.core.event.HostChange;
import io.usher.core.event.RotationChanged;
import io.usher.core.event.SignInUnlocked;
import io.usher.core.model.StoredNames;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.broker.Branding;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the changes of a command for the audit trail. Reads the state before the command. */
public final class AuditWriter {

    private final BrokerView before;
    private final AuditChanges changes;

    private AuditWriter(BrokerView before) {
        this.before = before;
        changes = new AuditChanges(before.featureLevel());
    }

    /** The audit entry of a command, without its hash; empty for routine commands and for those that change nothing. */
    public static Optional<AuditEntry> entry(
            BrokerView before, CommandContext context, Command command, Reply reply, List<Event> events) {
        Optional<UserName> renamed = renamed(before, command);
        boolean hasEffect = !events.isEmpty() || command instanceof EndJobs;
        if ((command.isExemptFromAudit() && renamed.isEmpty()) || !hasEffect || !(reply instanceof Answer)) {
            return Optional.empty();
        }
        AuditWriter writer = new AuditWriter(before);
        writer.take(context, command, reply);
        for (Event event : before.featureLevel().covers(FeatureLevel.REVISED_DECISIONS) ? fewFirst(events) : events) {
            if (writer.changes.hasMore()) {
                break;
            }
            // A host that moves is added again with the same settings.
            if (!(command instanceof MoveHost && event instanceof Event.HostRemoved)) {
                writer.take(event);
            }
        }
        return Optional.of(new AuditEntry(
                context.position(),
                context.now(),
                context.origin(),
                StoredNames.of(command.getClass()),
                writer.changes.all(),
                writer.changes.hasMore(),
                Reversal.needsFormer(command) ? writer.changes.former() : Optional.empty(),
                ""));
    }

    /** The former name of an account that signs in under a new one, which changes the owners of hosts and roles. */
    private static Optional<UserName> renamed(BrokerView before, Command command) {
        return command instanceof CreateSignIn signIn && before.names().distinct()
                ? signIn.account()
                        .flatMap(account -> before.security()
                                .linkedAccounts()
                                .renamedFrom(account, signIn.claims().user()))
                : Optional.empty();
    }

    /** Adds the changes that no event shows. */
    private void take(CommandContext context, Command command, Reply reply) {
        if (command instanceof CreateSignIn signIn) {
            UserName user = signIn.claims().user();
            changes.add(
                    "users/" + user,
                    "name",
                    renamed(before, command).orElseThrow().value(),
                    user.value());
        }
        if (command instanceof SignOutUser signOut && reply instanceof Answer.UserSignedOut ended) {
            changes.add("users/" + signOut.user(), "signIns", Integer.toString(ended.signIns()), "0");
        }
        if (command instanceof SetLogTime set) {
            long step = set.time().epochMillis() - context.now().epochMillis();
            changes.add("sites/" + before.site().orElseThrow().id(), "logTime", "", "moved by " + step / 1_000 + " s");
        }
        if (command instanceof ResumePool resume) {
            changes.add("pools/" + resume.id(), "resumed", "", "true");
        }
        if (command instanceof EndJobs end) {
            changes.add("hosts/" + end.host(), "jobsOf", "", end.user().value());
        }
        if (command instanceof MoveHost move) {
            String pool =
                    before.host(move.id()).map(host -> host.pool().value()).orElse("");
            changes.add("hosts/" + move.id(), "pool", pool, move.pool().value());
        }
    }

    /** One command may change thousands of sessions and hosts: they must not displace the changes that it is about. */
    private static List<Event> fewFirst(List<Event> events) {
        return Stream.of(false, true)
                .flatMap(many -> events.stream().filter(event -> isOneOfMany(event) == many))
                .toList();
    }

    private static boolean isOneOfMany(Event event) {
        return event instanceof Event.SessionChanged
                || event instanceof Event.ActionChanged
                || event instanceof Event.HostChanged;
    }

    private void take(Event event) {
        switch (event) {
            case Event.SiteChanged e -> take(e.site());
            case Event.BrokerChanged e ->
                changes.differ(
                        "brokers/" + e.broker().id(), before.broker(e.broker().id()), Optional.of(e.broker()));
            case Event.PoolChanged e -> take(e.pool());
            case Event.PoolDeleted e -> changes.differ("pools/" + e.pool(), before.pool(e.pool()), Optional.empty());
            case Event.ResourceChanged e ->
                changes.differ(
                        "resources/" + e.resource().id(),
                        before.resource(e.resource().id()),
                        Optional.of(e.resource()));
            case Event.ResourceDeleted e ->
                changes.differ("resources/" + e.resource(), before.resource(e.resource()), Optional.empty());
            case Event.FolderChanged e ->
                changes.differ(
                        "folders/" + e.folder().id(), before.folder(e.folder().id()), Optional.of(e.folder()));
            case Event.FolderDeleted e ->
                changes.differ("folders/" + e.folder(), before.folder(e.folder()), Optional.empty());
            default -> takeOther(event);
        }
    }

    private void takeOther(Event event) {
        switch (event) {
            case Event.ScheduleChanged e ->
                changes.differ(
                        "schedules/" + e.schedule().id(),
                        before.schedule(e.schedule().id()),
                        Optional.of(e.schedule()));
            case Event.ScheduleDeleted e ->
                changes.differ("schedules/" + e.schedule(), before.schedule(e.schedule()), Optional.empty());
            case Event.NotificationRuleChanged e ->
                changes.differ(
                        "notificationRules/" + e.rule().id(),
                        before.notifications().rule(e.rule().id()).map(NotificationRule::condition),
                        Optional.of(e.rule().condition()));
            case Event.NotificationRuleDeleted e ->
                changes.differ(
                        "notificationRules/" + e.rule(),
                        before.notifications().rule(e.rule()).map(NotificationRule::condition),
                        Optional.empty());
            default -> takeOfSecurity(event);
        }
    }

    private void takeOfSecurity(Event event) {
        switch (event) {
            case Event.RoleGranted(var grant) ->
                changes.add(
                        "roles/" + grant.identity(), "role", "", grant.role().name());
            case Event.RoleRevoked(var grant) ->
                changes.add("roles/" + grant.identity(), "role", grant.role().name(), "");
            case Event.CertificatesRevoked e ->
                changes.add(
                        "certificates/" + e.holder().name(),
                        "revoked",
                        "",
                        e.holder().unit());
            case Event.SecondFactorsChanged e ->
                changes.add(
                        "users/" + e.factors().user(),
                        "secondFactors",
                        "",
                        e.change().name());
            case SignInUnlocked e -> changes.add("users/" + e.user(), "failedAttempts", "", "0");
            case AccountsLinked e
            when e.added().isEmpty() ->
                before.security().linkedAccounts().all().stream()
                        .filter(linked -> e.removed().contains(linked.id()))
                        .forEach(linked -> changes.add("users/" + linked.user(), "account", "linked", ""));
            case CredentialChanged e ->
                changes.differ("credentials/" + e.id(), before.roles().credential(e.id().value()), e.credential());
            case Event.JoinTokenChanged e -> take(e.token());
            case Event.JoinTokenRemoved e ->
                changes.differ(
                        "joinTokens/" + e.token(),
                        before.security().joinToken(e.token()).map(JoinToken::settings),
                        Optional.empty());
            case RotationChanged e -> take(e.rotation());
            case GatewayRemoved e -> changes.add("gateways/" + e.gateway(), "registered", "true", "");
            default -> takeOfHosts(event);
        }
    }

    /** The power settings are one field, whose text was cut off before the template below level 7. */
    private void take(Pool pool) {
        String name = "pools/" + pool.id();
        Optional<Pool> known = before.pool(pool.id());
        PowerPolicy was = known.map(old -> old.settings().powerPolicy()).orElse(PowerPolicy.DEFAULTS);
        PowerPolicy is = pool.settings().powerPolicy();
        changes.add(
                name,
                "template",
                was.template().map(Machine::value).orElse(""),
                is.template().map(Machine::value).orElse(""));
        changes.add(name, "maxMachines", Integer.toString(was.maxMachines()), Integer.toString(is.maxMachines()));
        changes.differ(name, known, Optional.of(pool));
    }

    private void take(Rotation rotation) {
        Optional<Rotation> former = before.security().rotations().inProgress();
        changes.add(
                "ca",
                "rotation",
                former.map(old -> old.phase().name()).orElse(""),
                rotation.phase().name());
    }

    /** A command changes the configuration, the branding, the security settings or the others. */
    private void take(Site site) {
        Branding branding = site.branding().orElse(Branding.NONE);
        SiteConfig config = site.config().orElse(SiteConfig.NONE);
        if (!config.equals(before.config())) {
            for (String key : config.differences(before.config())) {
                changes.add("config", key, value(before.config(), key, "(secret)"), value(config, key, "(new secret)"));
            }
        } else if (!branding.equals(before.branding())) {
            changes.differ("branding", Optional.of(before.branding()), Optional.of(branding));
        } else if (site.securitySettings().equals(before.securitySettings())) {
            changes.differ("sites/" + site.id(), before.site().map(AuditWriter::bare), Optional.of(bare(site)));
        } else {
            changes.differ(
                    "securitySettings", Optional.of(before.securitySettings()), Optional.of(site.securitySettings()));
        }
    }

    /** The former site is kept for a revert. A logo would make it too large, and secrets do not belong there. */
    private static Site bare(Site site) {
        return site.with(Branding.NONE, site.changed()).withConfig(Optional.empty());
    }

    private static String value(SiteConfig config, String key, String forSecret) {
        return config.find(key)
                .map(entry -> entry.isSecret() ? forSecret : String.join(", ", entry.values()))
                .orElse("")
                .replaceAll("\\p{Cntrl}", " ");
    }

    /** Omits the hash of its secret, which is of no use to a reader. */
    private void take(JoinToken token) {
        String name = "joinTokens/" + token.id();
        if (token.joined().isEmpty()) {
            changes.differ(name, Optional.empty(), Optional.of(token.settings()));
        } else {
            changes.add(name, "joined", "", token.joined().get(token.joined().size() - 1));
        }
    }

    private void takeOfHosts(Event event) {
        if (event instanceof Event.BindingChanged e) {
            changes.add(
                    "hosts/" + e.binding().host(),
                    "owner",
                    "",
                    changes.text(e.binding().owner()));
        } else if (event instanceof Event.BindingRemoved e) {
            Optional<HostBinding> binding = before.bindings().find(e.host());
            binding.ifPresent(changes::keep);
            String owner = binding.map(known -> changes.text(known.owner())).orElse("");
            changes.add("hosts/" + e.host(), "owner", owner, "");
        } else if (event instanceof Event.HostChanged e) {
            take(e.host(), e.change());
        } else if (event instanceof Event.HostRemoved e) {
            changes.differ("hosts/" + e.host(), before.host(e.host()).map(Host::settings), Optional.empty());
        } else if (event instanceof Event.SessionChanged e) {
            Session session = e.session();
            String state = before.session(session.id())
                    .map(known -> known.state().name())
                    .orElse("");
            changes.add(
                    "sessions/" + session.id(), "state", state, session.state().name());
        } else if (event instanceof Event.ActionChanged e) {
            Action action = e.action();
            changes.add(
                    "hosts/" + action.host(),
                    "action",
                    "",
                    action.kind() + " " + action.outcome().state());
        }
    }

    /** Reports of the host are not changes by a person, so only its settings, identity and power count. */
    private void take(Host host, HostChange change) {
        String name = "hosts/" + host.id();
        Optional<Host> known = before.host(host.id());
        changes.differ(name, known.map(Host::settings), Optional.of(host.settings()));
        if (change == HostChange.IDENTITY_CHANGED) {
            changes.differ(name, known.flatMap(Host::trust), host.trust());
        }
        if (change == HostChange.FILES_CHANGED && !host.files().kept()) {
            changes.add(name, "cleaned", "", "true");
        }
        if (change == HostChange.POWER_CHANGED) {
            changes.add(
                    name,
                    "power",
                    known.orElseThrow().powerState().name(),
                    host.powerState().name());
        }
    }
}
