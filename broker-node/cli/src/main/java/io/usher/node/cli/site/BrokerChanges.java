package io.usher.node.cli.site;

import com.google.protobuf.FieldMask;
import io.usher.client.CallFailedException;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.AddBrokerRequest;
import io.usher.proto.v1.AddBrokerResponse;
import io.usher.proto.v1.Broker;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.GetBrokerRequest;
import io.usher.proto.v1.RemoveBrokerRequest;
import io.usher.proto.v1.UpdateBrokerRequest;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Changes of the group of brokers, with their warnings. */
final class BrokerChanges {

    private BrokerChanges() {}

    /**
     * Repeats the call until the broker has caught up, and reports that this is not the case yet.
     *
     * @param standby whether it is to follow without a vote
     */
    static void add(BrokerClient broker, CommandSpec spec, String id, boolean standby) {
        warn(spec, added(broker, spec, id, standby));
    }

    /**
     * Replaces a broker. The new one votes only if the old one does. That is checked twice, because a standby may take
     * over the old broker's vote while the new one catches up. Warnings about the intermediate number of votes are
     * dropped.
     */
    static void replace(BrokerClient broker, CommandSpec spec, String name, String id) {
        boolean hasVote = addedWithVote(broker, spec, id, isStandby(broker, name));
        if (hasVote && isStandby(broker, name)) {
            takeVote(broker, "brokers/" + id);
            // It keeps its vote for a moment, and the even number of votes needs no action.
            var _ = broker.call(BrokerServiceGrpc.getRemoveBrokerMethod(), removal(name, false));
        } else {
            remove(broker, spec, name);
        }
        tellWhatIsLeft(spec, name);
    }

    /** Says whether it was given a vote now. One that has a vote already keeps it: the site may need it. */
    private static boolean addedWithVote(BrokerClient broker, CommandSpec spec, String id, boolean standby) {
        try {
            var _ = added(broker, spec, id, standby);
            return !standby;
        } catch (CallFailedException e) {
            if (!standby || !isFor(e, "BROKER_NOT_STANDBY")) {
                throw e;
            }
            return false;
        }
    }

    /** Also one that was removed is found, so that a replacement can be repeated. */
    private static boolean isStandby(BrokerClient broker, String name) {
        GetBrokerRequest request = GetBrokerRequest.newBuilder().setName(name).build();
        try {
            return broker.call(BrokerServiceGrpc.getGetBrokerMethod(), request)
                    .getBroker()
                    .getStandby();
        } catch (CallFailedException e) {
            if (!isFor(e, "BROKER_NOT_FOUND")) {
                throw e;
            }
            // A founding broker that never started has a vote, but has reported nothing about itself.
            requireThere(broker, name);
            return false;
        }
    }

    /**
     * Checks that the broker exists or existed, since only such a broker can be replaced. It does not matter that it
     * cannot be removed yet: the new one comes first.
     */
    private static void requireThere(BrokerClient broker, String name) {
        try {
            var _ = broker.call(BrokerServiceGrpc.getRemoveBrokerMethod(), removal(name, true));
        } catch (CallFailedException e) {
            if (isFor(e, "BROKER_NOT_FOUND")) {
                throw e;
            }
        }
    }

    private static boolean isFor(CallFailedException failure, String reason) {
        return failure.details().decisive().reason().equals(Optional.of(reason));
    }

    private static void takeVote(BrokerClient broker, String name) {
        UpdateBrokerRequest request = UpdateBrokerRequest.newBuilder()
                .setBroker(Broker.newBuilder().setName(name).setStandby(true))
                .setUpdateMask(FieldMask.newBuilder().addPaths("standby"))
                .build();
        var _ = broker.call(BrokerServiceGrpc.getUpdateBrokerMethod(), request);
    }

    private static List<String> added(BrokerClient broker, CommandSpec spec, String id, boolean standby) {
        AddBrokerRequest request = AddBrokerRequest.newBuilder()
                .setBrokerId(id)
                .setStandby(standby)
                .build();
        AddBrokerResponse response = broker.call(BrokerServiceGrpc.getAddBrokerMethod(), request);
        while (response.getState() == AddBrokerResponse.State.STATE_CATCHING_UP) {
            tell(spec, "brokers/" + id + " is catching up");
            response = broker.call(BrokerServiceGrpc.getAddBrokerMethod(), request);
        }
        return response.getWarningsList();
    }

    static void remove(BrokerClient broker, CommandSpec spec, String name) {
        warn(
                spec,
                broker.call(BrokerServiceGrpc.getRemoveBrokerMethod(), removal(name, false))
                        .getWarningsList());
    }

    /** Removal ends a broker's part in the site, and takes nothing from its disk. */
    static void tellWhatIsLeft(CommandSpec spec, String name) {
        String id = Wording.id(name);
        tell(
                spec,
                "note: the machine of " + id + " still holds a copy of the site's data and, unless the site uses an"
                        + " external CA, the keys of its CA, which can issue an administrator's certificate");
        tell(
                spec,
                "note: erase its disk; if it was lost or stolen, run 'usher ca rotate', or revoke its certificates at"
                        + " the external CA");
    }

    private static RemoveBrokerRequest removal(String name, boolean validateOnly) {
        return RemoveBrokerRequest.newBuilder()
                .setName(name)
                .setValidateOnly(validateOnly)
                .build();
    }

    static void warn(CommandSpec spec, List<String> warnings) {
        warnings.forEach(warning -> tell(spec, "warning: " + warning));
    }

    private static void tell(CommandSpec spec, String line) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(line);
        err.flush();
    }
}
