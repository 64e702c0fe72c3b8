package io.usher.node.api.mapping;

import io.usher.core.command.RegisterHost;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostMemory;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.state.BrokerView;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.HostFiles;
import java.util.Optional;

/** Maps what an agent remembers of its host, and what the brokers give it to remember. */
public final class MemoryMapping {

    private MemoryMapping() {}

    /** Throws {@link IllegalArgumentException} for a value outside its range. */
    static Optional<HostMemory> toCore(ConnectRequest.Register register) {
        if (!register.hasMemory()) {
            return Optional.empty();
        }
        var memory = register.getMemory();
        Optional<BindingOwner> owner = switch (memory.getOwner().getOwnerCase()) {
            case USER ->
                Optional.of(
                        new BindingOwner(DedicationMode.USER, memory.getOwner().getUser()));
            case DEVICE -> Optional.of(BindingMapping.device(memory.getOwner().getDevice()));
            case OWNER_NOT_SET -> Optional.empty();
        };
        LogPosition usedIn = memory.getUsedIn().isEmpty() ? LogPosition.NONE : LogPosition.parse(memory.getUsedIn());
        return Optional.of(new HostMemory(memory.getRevision(), usedIn, owner, memory.getOwnerRevision()));
    }

    /** Returns the registration as the site's feature level allows it. */
    public static RegisterHost allowed(RegisterHost command, BrokerView view) {
        return view.featureLevel().covers(command.needs()) ? command : command.with(Optional.empty());
    }

    /** Returns what the agent should remember; empty below the feature level. */
    public static Optional<HostFiles> files(Host host, BrokerView view) {
        if (!view.featureLevel().covers(FeatureLevel.KEPT_MACHINES)) {
            return Optional.empty();
        }
        // A spare clone stays in doubt while its pool is paused, whatever its agent says.
        boolean isPaused = host.isFromTemplate()
                && view.pool(host.pool()).orElseThrow().rollout().restored();
        HostFiles.Builder files = HostFiles.newBuilder()
                .setRevision(host.files().revision())
                .setMemoryWanted(!host.files().remembered() || (host.files().unasked() && !isPaused));
        host.files().owner().ifPresent(owner -> {
            if (owner.ownerMode() == DedicationMode.USER) {
                files.getOwnerBuilder().setUser(owner.ownerName());
            } else {
                files.getOwnerBuilder().setDevice(owner.ownerName());
            }
        });
        return Optional.of(files.build());
    }
}
