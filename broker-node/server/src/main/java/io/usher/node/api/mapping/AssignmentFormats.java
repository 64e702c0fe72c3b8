package io.usher.node.api.mapping;

import io.usher.core.model.host.Host;
import io.usher.core.model.resource.ClientDevices;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.security.UserName;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.files.RdpFile;
import io.usher.node.files.RemoteApp;
import io.usher.node.ticket.TicketCodec;
import io.usher.proto.v1.AnswerFormat;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.WatchAssignmentRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The requested formats of an assignment for existing RDP clients. */
public record AssignmentFormats(Set<AnswerFormat> wanted) {

    private static final AssignmentFormats NONE = new AssignmentFormats(Set.of());

    public AssignmentFormats {
        wanted = Set.copyOf(wanted);
    }

    /** Reads the request; throws {@link InvalidFieldsException}. */
    public static AssignmentFormats of(AssignSessionRequest request) {
        return request.getFormatsCount() == 0
                ? NONE
                : new FieldChecks().required("formats", () -> new AssignmentFormats(formats(request.getFormatsList())));
    }

    /** Reads the request; throws {@link InvalidFieldsException}. */
    public static AssignmentFormats of(WatchAssignmentRequest request) {
        return new FieldChecks().required("formats", () -> new AssignmentFormats(formats(request.getFormatsList())));
    }

    private static Set<AnswerFormat> formats(List<AnswerFormat> formats) {
        for (AnswerFormat format : formats) {
            if (format == AnswerFormat.ANSWER_FORMAT_UNSPECIFIED || format == AnswerFormat.UNRECOGNIZED) {
                throw new IllegalArgumentException("must be load balance info or RDP file, found " + format);
            }
        }
        return Set.copyOf(formats);
    }

    /**
     * What an assignment leads to. Each is empty if it was removed meanwhile.
     *
     * @param resource the requested resource
     */
    public record Target(Optional<Resource> resource, Optional<Host> host) {}

    /** Returns the assignment, including its ticket, with the requested formats. */
    public Assignment addTo(Assignment assignment, UserName user, Target target) {
        String token = TicketCodec.forFile(assignment.getTicket());
        Assignment.Builder builder = assignment.toBuilder();
        if (wanted.contains(AnswerFormat.ANSWER_FORMAT_LOAD_BALANCE_INFO)) {
            builder.setLoadBalanceInfo(token);
        }
        if (wanted.contains(AnswerFormat.ANSWER_FORMAT_RDP_FILE)) {
            // Clients try one address only: an "alternate full address" replaces the "full address".
            RdpFile file = new RdpFile()
                    .set("full address", assignment.getRoutes(0).getEndpoint())
                    .set("username", user.value())
                    .set("loadbalanceinfo", token);
            target.resource()
                    .filter(found -> found.kind() == ResourceKind.APPLICATION && !assignment.getHostOpensResource())
                    .ifPresent(application -> addProgram(file, application, target.host()));
            target.resource()
                    .ifPresent(found -> addDevices(file, found.settings().devices()));
            // GNOME has no logon window.
            target.host().filter(Host::hasDesktopsOnly).ifPresent(host -> file.set("prompt for credentials", 1));
            builder.setRdpFile(file.text());
        }
        return builder.build();
    }

    /** Without a line, the user's own setting in the client applies. */
    private static void addDevices(RdpFile file, ClientDevices devices) {
        if (devices.multipleMonitors()) {
            file.set("use multimon", 1);
        }
        if (devices.microphone()) {
            file.set("audiocapturemode", 1);
        }
    }

    private static void addProgram(RdpFile file, Resource application, Optional<Host> host) {
        String commandLine = application.settings().commandLine();
        String name = application.settings().displayName();
        host.flatMap(found -> found.settings().agentlessAddress())
                .flatMap(agentless -> RemoteApp.of(commandLine))
                .ifPresentOrElse(
                        program -> program.addTo(
                                file, name.isEmpty() ? application.id().value() : name),
                        () -> file.set("alternate shell", commandLine));
    }
}
