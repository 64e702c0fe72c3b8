package io.usher.core.state.draft;

import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Reply;
import io.usher.core.event.Event;
import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.audit.AuditForgotten;
import io.usher.core.model.broker.Site;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.KnownBrowser;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.state.BrokerView;
import io.usher.core.state.NotificationView;
import io.usher.core.state.SecurityView;
import io.usher.core.state.State;
import io.usher.core.state.StateImage;
import io.usher.core.state.audit.AuditWriter;
import io.usher.core.state.factor.FactorView;
import io.usher.core.state.table.Enrollments;
import io.usher.core.state.table.LinkedAccounts;
import io.usher.core.state.table.Rotations;
import io.usher.core.state.table.UserRecords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The state as it would be after some changes of settings, which are written nowhere. What follows from settings for
 * sessions and rankings is as before: no decision about settings asks for it.
 */
final class ProvisionalView implements Draft {

    private final BrokerView before;
    private Optional<Site> site;
    private RoleTable roles;
    private final DraftTable<PoolId, Pool> pools;
    private final DraftTable<ResourceId, Resource> resources;
    private final DraftTable<FolderId, Folder> folders;
    private final DraftTable<HostId, Host> hosts;
    private final DraftTable<ScheduleId, Schedule> schedules;
    private final DraftTable<NotificationRuleId, NotificationRule> rules;
    private final DraftTable<QueueEntryId, QueueEntry> waiting;
    private final List<Event> events = new ArrayList<>();
    private final List<AuditEntry> audit = new ArrayList<>();
    private int changes;

    ProvisionalView(BrokerView before) {
        this.before = before;
        site = before.site();
        roles = before.roles();
        pools = new DraftTable<>(before::pools, before::pool, Pool::id);
        resources = new DraftTable<>(before::resources, before::resource, Resource::id);
        folders = new DraftTable<>(before::folders, before::folder, Folder::id);
        hosts = new DraftTable<>(before::hosts, before::host, Host::id);
        schedules = new DraftTable<>(before::schedules, before::schedule, Schedule::id);
        rules = new DraftTable<>(
                () -> before.notifications().rules(),
                id -> before.notifications().rule(id),
                NotificationRule::id);
        waiting = new DraftTable<>(before::queueEntries, before::queueEntry, QueueEntry::id);
    }

    @Override
    public void add(CommandContext context, Command change, Reply reply, List<Event> results) {
        // Reads the state before the change.
        AuditWriter.entry(this, context, change, reply, results).ifPresent(audit::add);
        results.forEach(this::apply);
        events.addAll(results);
        changes++;
    }

    @Override
    public int changes() {
        return changes;
    }

    @Override
    public List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    @Override
    public List<AuditEntry> audit() {
        return Collections.unmodifiableList(audit);
    }

    private void apply(Event event) {
        switch (event) {
            case Event.SiteChanged e -> site = Optional.of(e.site());
            case Event.PoolChanged e -> pools.put(e.pool());
            case Event.PoolDeleted e -> pools.remove(e.pool());
            case Event.ResourceChanged e -> resources.put(e.resource());
            case Event.ResourceDeleted e -> resources.remove(e.resource());
            case Event.FolderChanged e -> folders.put(e.folder());
            case Event.FolderDeleted e -> folders.remove(e.folder());
            case Event.HostChanged e -> hosts.put(e.host());
            default -> applyOther(event);
        }
    }

    private void applyOther(Event event) {
        if (event instanceof Event.ScheduleChanged e) {
            schedules.put(e.schedule());
        } else if (event instanceof Event.ScheduleDeleted e) {
            schedules.remove(e.schedule());
        } else if (event instanceof Event.NotificationRuleChanged e) {
            rules.put(e.rule());
        } else if (event instanceof Event.NotificationRuleDeleted e) {
            rules.remove(e.rule());
        } else if (event instanceof Event.RoleGranted e) {
            roles = roles.with(e.grant());
        } else if (event instanceof Event.RoleRevoked e) {
            roles = roles.without(e.grant());
        } else if (event instanceof Event.QueueEntryChanged e) {
            waiting.put(e.entry());
        } else if (event instanceof Event.QueueLeft e) {
            waiting.remove(e.entry().id());
        }
    }

    @Override
    public State stored() {
        return before.stored();
    }

    @Override
    public Optional<Site> site() {
        return site;
    }

    @Override
    public Optional<Pool> pool(PoolId id) {
        return pools.find(id);
    }

    @Override
    public Collection<Pool> pools() {
        return pools.all();
    }

    @Override
    public Optional<Resource> resource(ResourceId id) {
        return resources.find(id);
    }

    @Override
    public Collection<Resource> resources() {
        return resources.all();
    }

    @Override
    public Optional<Folder> folder(FolderId id) {
        return folders.find(id);
    }

    @Override
    public Collection<Folder> folders() {
        return folders.all();
    }

    @Override
    public Optional<Host> host(HostId id) {
        return hosts.find(id);
    }

    @Override
    public Collection<Host> hosts() {
        return hosts.all();
    }

    /** Settings do not move hosts. */
    @Override
    public Collection<Host> hostsOf(PoolId pool) {
        return before.hostsOf(pool).stream()
                .map(host -> hosts.find(host.id()).orElse(host))
                .toList();
    }

    @Override
    public Optional<Schedule> schedule(ScheduleId id) {
        return schedules.find(id);
    }

    @Override
    public Collection<Schedule> schedules() {
        return schedules.all();
    }

    @Override
    public Optional<QueueEntry> queueEntry(QueueEntryId id) {
        return waiting.find(id);
    }

    @Override
    public List<QueueEntry> queueEntriesOf(UserName user) {
        return present(before.queueEntriesOf(user));
    }

    @Override
    public List<QueueEntry> queueEntriesFor(ResourceId resource) {
        return present(before.queueEntriesFor(resource));
    }

    private List<QueueEntry> present(List<QueueEntry> entries) {
        return entries.stream()
                .flatMap(entry -> waiting.find(entry.id()).stream())
                .toList();
    }

    @Override
    public SecurityView security() {
        return new ProvisionalSecurity(roles.with(names()), before.security());
    }

    @Override
    public NotificationView notifications() {
        return new ProvisionalNotifications(rules, before.notifications());
    }

    @Override
    public StateImage image() {
        throw new UnsupportedOperationException("what is not in the log has no image");
    }

    private record ProvisionalSecurity(RoleTable roles, SecurityView before) implements SecurityView {

        @Override
        public Collection<JoinToken> joinTokens() {
            return before.joinTokens();
        }

        @Override
        public Optional<JoinToken> joinToken(LogPosition id) {
            return before.joinToken(id);
        }

        @Override
        public Rotations rotations() {
            return before.rotations();
        }

        @Override
        public Enrollments enrollments() {
            return before.enrollments();
        }

        @Override
        public Optional<SignIn> signIn(String tokenSha256) {
            return before.signIn(tokenSha256);
        }

        @Override
        public UserRecords<SignIn> signIns() {
            return before.signIns();
        }

        @Override
        public FactorView secondFactors() {
            return before.secondFactors();
        }

        @Override
        public UserRecords<KnownBrowser> knownBrowsers() {
            return before.knownBrowsers();
        }

        @Override
        public LinkedAccounts linkedAccounts() {
            return before.linkedAccounts();
        }

        @Override
        public UserRecords<KnownGroups> knownGroups() {
            return before.knownGroups();
        }

        @Override
        public Collection<AuditEntry> audit() {
            return before.audit();
        }

        @Override
        public AuditForgotten forgotten() {
            return before.forgotten();
        }

        @Override
        public Optional<AuditEntry> latestAudit() {
            return before.latestAudit();
        }
    }

    private record ProvisionalNotifications(
            DraftTable<NotificationRuleId, NotificationRule> table, NotificationView before)
            implements NotificationView {

        @Override
        public Optional<NotificationRule> rule(NotificationRuleId id) {
            return table.find(id);
        }

        @Override
        public Collection<NotificationRule> rules() {
            return table.all();
        }

        @Override
        public Optional<Notification> find(LogPosition position) {
            return before.find(position);
        }

        @Override
        public Collection<Notification> latest() {
            return before.latest();
        }
    }
}
