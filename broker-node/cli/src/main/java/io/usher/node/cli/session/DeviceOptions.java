package io.usher.node.cli.session;

import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.WordConverter;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.Transfer;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** What passes between a user's device and the sessions of a resource. */
final class DeviceOptions {

    @Option(
            names = "--block-transfer",
            paramLabel = "TRANSFER,...",
            split = ",",
            hideParamSyntax = true,
            converter = WordConverter.TransferWord.class,
            completionCandidates = WordConverter.TransferWord.class,
            description = "Transfers to block: ${COMPLETION-CANDIDATES}. Replaces all blocks. A resource that"
                    + " blocks any opens only in a browser tab.")
    private List<Transfer> blockedTransfers = List.of();

    @Option(names = "--no-block-transfers", description = "Allow the clipboard and files in both directions.")
    private boolean noBlockedTransfers;

    @Option(
            names = "--multiple-monitors",
            paramLabel = "BOOLEAN",
            arity = "1",
            description = "Whether its .rdp files ask the client to use all of its monitors: true, false.")
    private Optional<Boolean> multipleMonitors = Optional.empty();

    @Option(
            names = "--microphone",
            paramLabel = "BOOLEAN",
            arity = "1",
            description = "Whether its .rdp files ask the client to pass on its microphone: true, false.")
    private Optional<Boolean> microphone = Optional.empty();

    void fill(Fields fields, Resource.Builder resource) {
        Optional<List<Transfer>> blocks =
                Optional.of(blockedTransfers).filter(list -> noBlockedTransfers || !list.isEmpty());
        fields.set("blocked_transfers", blocks, resource::addAllBlockedTransfers)
                .set("multiple_monitors", multipleMonitors, resource::setMultipleMonitors)
                .set("microphone", microphone, resource::setMicrophone);
    }
}
