package io.usher.node.api.mapping;

import io.usher.core.model.resource.Resource;
import io.usher.core.model.security.UserName;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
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

    /** Whether the resource has to be read. */
    public boolean needResource() {
        return wanted.contains(AnswerFormat.ANSWER_FORMAT_RDP_FILE);
    }

    /** Returns the assignment, including its ticket, with the requested formats. */
    public Assignment addTo(Assignment assignment, UserName user, Optional<Resource> resource) {
        if (wanted.isEmpty()) {
            return assignment;
        }
        Assignment.Builder builder = assignment.toBuilder();
        if (wanted.contains(AnswerFormat.ANSWER_FORMAT_LOAD_BALANCE_INFO)) {
            builder.setLoadBalanceInfo(assignment.getTicket());
        }
        if (wanted.contains(AnswerFormat.ANSWER_FORMAT_RDP_FILE)) {
            builder.setRdpFile(RdpFile.of(assignment, user.value(), resource));
        }
        return builder.build();
    }
}
