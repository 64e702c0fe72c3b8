package io.usher.node.cli.option;

import io.usher.proto.v1.Label;
import io.usher.proto.v1.Resource;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Which hosts may serve a resource, and which should. */
public final class LabelOptions {

    @Option(
            names = "--require-label",
            paramLabel = "KEY=VALUE,...",
            split = ",",
            hideParamSyntax = true,
            converter = LabelConverter.class,
            description = "Labels that a host must have, all of them. Replaces all required labels.")
    private List<Label> required = List.of();

    @Option(
            names = "--prefer-label",
            paramLabel = "KEY=VALUE,...",
            split = ",",
            hideParamSyntax = true,
            converter = LabelConverter.class,
            description = "Labels that a host should have, in order of preference; the first label found on a host"
                    + " with a free seat is used. Replaces all preferred labels.")
    private List<Label> preferred = List.of();

    @Option(
            names = "--prefer-client-zone",
            paramLabel = "BOOLEAN",
            arity = "1",
            description = "Whether hosts of the client's own zone come first: true, false. See 'usher site update"
                    + " --client-zone'.")
    private Optional<Boolean> clientZone = Optional.empty();

    @Option(names = "--no-labels", description = "Neither require nor prefer any labels.")
    private boolean none;

    @Option(names = "--no-required-labels", description = "Remove all required labels.")
    private boolean noRequired;

    @Option(names = "--no-preferred-labels", description = "Remove all preferred labels.")
    private boolean noPreferred;

    public Fields fill(Fields fields, Resource.Builder resource) {
        return fields.set("required_labels", given(required, noRequired), resource::addAllRequiredLabels)
                .set("preferred_labels", given(preferred, noPreferred), resource::addAllPreferredLabels)
                .set("prefer_client_zone", clientZone, resource::setPreferClientZone);
    }

    private Optional<List<Label>> given(List<Label> labels, boolean remove) {
        return none || remove ? Optional.of(List.of()) : Optional.of(labels).filter(list -> !list.isEmpty());
    }
}
