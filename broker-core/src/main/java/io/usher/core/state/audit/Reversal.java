package io.usher.core.state.audit;

import io.usher.core.command.Command;
import io.usher.core.command.ControlHostLogons;
import io.usher.core.command.CreateBinding;
import io.usher.core.command.CreateFolder;
import io.usher.core.command.CreatePool;
import io.usher.core.command.CreateResource;
import io.usher.core.command.CreateSchedule;
import io.usher.core.command.DeleteBinding;
import io.usher.core.command.DeleteFolder;
import io.usher.core.command.DeletePool;
import io.usher.core.command.DeleteResource;
import io.usher.core.command.DeleteSchedule;
import io.usher.core.command.GrantRole;
import io.usher.core.command.RevokeRole;
import io.usher.core.command.UpdateFolder;
import io.usher.core.command.UpdateHost;
import io.usher.core.command.UpdatePool;
import io.usher.core.command.UpdateResource;
import io.usher.core.command.UpdateSchedule;
import io.usher.core.command.UpdateSite;
import io.usher.core.model.LogPosition;
import io.usher.core.model.StoredNames;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.audit.Former;
import io.usher.core.model.broker.Site;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.schedule.ScheduleProgress;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The command that reverts a change, as it follows from the audit entry alone. An update expects the object as the
 * change left it; {@link #restoring} serves an object that has changed since.
 *
 * @param command reverts the change
 */
public record Reversal(Command command) {

    /** A command that creates or grants something, and the one that removes it by its id. */
    private record Making(String command, Function<String, Command> removal) {}

    private static final List<Making> MAKING = List.of(
            new Making(StoredNames.of(CreatePool.class), id -> new DeletePool(new PoolId(id))),
            new Making(StoredNames.of(CreateResource.class), id -> new DeleteResource(new ResourceId(id))),
            new Making(StoredNames.of(CreateFolder.class), id -> new DeleteFolder(new FolderId(id))),
            new Making(StoredNames.of(CreateSchedule.class), id -> new DeleteSchedule(new ScheduleId(id))),
            new Making(StoredNames.of(CreateBinding.class), id -> new DeleteBinding(new HostId(id))));

    /** Whether the former value must be known to revert such a command. */
    public static boolean needsFormer(Command command) {
        return command instanceof UpdateSite
                || command instanceof UpdatePool
                || command instanceof DeletePool
                || command instanceof UpdateResource
                || command instanceof DeleteResource
                || command instanceof UpdateFolder
                || command instanceof DeleteFolder
                || command instanceof UpdateSchedule
                || command instanceof DeleteSchedule
                || command instanceof UpdateHost
                || command instanceof ControlHostLogons
                || command instanceof DeleteBinding;
    }

    /** The command that reverts a change; empty where there is none, and for a command that changed nothing. */
    public static Optional<Reversal> of(AuditEntry entry) {
        if (entry.changes().isEmpty()
                || entry.former().filter(Reversal::isBegun).isPresent()) {
            return Optional.empty();
        }
        Optional<Command> command = entry.former().isPresent()
                ? Optional.of(restoring(entry, entry.former().get(), entry.position()))
                : without(entry);
        return command.map(Reversal::new);
    }

    /**
     * Whether it is a schedule whose progress would be lost: a command restores its settings, but not its progress. So
     * its only start would be repeated, and hosts that it has closed would stay closed.
     */
    private static boolean isBegun(Former former) {
        return former instanceof Schedule schedule
                && (schedule.isUnderWay()
                        || (schedule.settings().once().isPresent()
                                && !schedule.progress().equals(ScheduleProgress.NONE)));
    }

    /** A created object is removed again, and a granted role is revoked. */
    private static Optional<Command> without(AuditEntry entry) {
        String command = entry.command();
        if (command.equals(StoredNames.of(GrantRole.class))) {
            return Optional.of(new RevokeRole(
                    new IdentityPattern(id(entry)),
                    Role.valueOf(entry.changes().get(0).after())));
        }
        if (command.equals(StoredNames.of(RevokeRole.class))) {
            return Optional.of(new GrantRole(
                    new IdentityPattern(id(entry)),
                    Role.valueOf(entry.changes().get(0).before())));
        }
        return MAKING.stream()
                .filter(made -> made.command().equals(command))
                .findFirst()
                .map(made -> made.removal().apply(id(entry)));
    }

    /** The command that gives the object of an entry other settings, or creates it again. */
    public static Command restoring(AuditEntry entry, Former former, LogPosition etag) {
        boolean isGone = entry.command().startsWith("Delete");
        Optional<LogPosition> expected = Optional.of(etag);
        if (former instanceof Pool pool) {
            return isGone
                    ? new CreatePool(pool.id(), pool.description(), pool.settings())
                    : new UpdatePool(pool.id(), expected, pool.description(), pool.settings());
        }
        if (former instanceof Resource resource) {
            return isGone
                    ? new CreateResource(resource.id(), resource.kind(), resource.settings())
                    : new UpdateResource(resource.id(), expected, resource.settings());
        }
        if (former instanceof Folder folder) {
            return isGone
                    ? new CreateFolder(folder.id(), folder.settings())
                    : new UpdateFolder(folder.id(), expected, folder.settings());
        }
        if (former instanceof Schedule schedule) {
            return isGone
                    ? new CreateSchedule(schedule.id(), schedule.settings())
                    : new UpdateSchedule(schedule.id(), expected, schedule.settings());
        }
        if (former instanceof HostBinding binding) {
            return new CreateBinding(binding.pool(), binding.host(), binding.owner());
        }
        if (former instanceof HostSettings settings) {
            return new UpdateHost(new HostId(id(entry)), expected, settings);
        }
        Site site = (Site) former;
        return new UpdateSite(expected, site.displayName(), site.settings());
    }

    /** Names of identities may contain slashes. */
    private static String id(AuditEntry entry) {
        String object = entry.changes().get(0).object();
        return object.substring(object.indexOf('/') + 1);
    }
}
