package io.usher.it.history;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.usher.core.model.pool.UserQuota;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.ConnectResponse.RedeemResult;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.QueueEntry;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.Schedule;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads the parts that every response of the API has: a header first, then the requested object. */
final class Responses {

    private Responses() {}

    /** Returns the header, if the response has one. */
    static Optional<ResponseHeader> header(Message response) {
        FieldDescriptor field = response.getDescriptorForType().findFieldByName("header");
        return field == null ? Optional.empty() : Optional.of((ResponseHeader) response.getField(field));
    }

    /**
     * Returns the requested object, without fields that do not follow from the command alone; an empty message if there
     * is none.
     */
    static Message body(Message response) {
        for (FieldDescriptor field : response.getDescriptorForType().getFields()) {
            boolean message = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isRepeated();
            if (message && !field.getName().equals("header") && response.hasField(field)) {
                return comparable((Message) response.getField(field));
            }
        }
        return Empty.getDefaultInstance();
    }

    /** Returns the request id that makes a retry safe; empty for a read. */
    static String requestId(Message request) {
        FieldDescriptor field = request.getDescriptorForType().findFieldByName("request_id");
        return field == null ? "" : (String) request.getField(field);
    }

    /** Whether an error agrees with the log. The API writes keys in lower case without blanks and shortens values. */
    static boolean agree(Map<String, String> expected, Map<String, String> actual) {
        return expected.entrySet().stream().allMatch(detail -> {
            String found =
                    actual.getOrDefault(detail.getKey().toLowerCase(Locale.ROOT).replace(' ', '_'), "");
            return found.endsWith("…")
                    ? detail.getValue().startsWith(found.substring(0, found.length() - 1))
                    : found.equals(detail.getValue());
        });
    }

    /** One line of text. */
    static String text(Message message) {
        String fields = TextFormat.printer().emittingSingleLine(true).printToString(message);
        return message.getDescriptorForType().getName() + " {" + fields.strip() + "}";
    }

    /** Returns the object without fields that do not follow from the command alone. */
    static Message comparable(Message body) {
        if (body instanceof Assignment assignment) {
            // The broker that answers signs the ticket, which is identified by its fence.
            return assignment.toBuilder().clearTicket().build();
        }
        if (body instanceof RedeemResult result) {
            // The owner check is read after the command, from rules that may have changed since.
            return result.toBuilder().clearCheckOwner().clearOwnerPrefix().build();
        }
        if (body instanceof QueueEntry entry) {
            // The other fields are read after the command, when further commands may have been applied.
            return QueueEntry.newBuilder()
                    .setName(entry.getName())
                    .setDeadline(entry.getDeadline())
                    .build();
        }
        if (body instanceof Pool pool) {
            return withoutCounts(pool);
        }
        if (body instanceof Host host) {
            return host.toBuilder()
                    .clearEffectiveMaxSessions()
                    .clearSeatCount()
                    .clearSessionCount()
                    .clearPendingCount()
                    .clearInFlightCount()
                    .build();
        }
        if (body instanceof Schedule schedule) {
            // The outlook depends on the time of the answer.
            return schedule.toBuilder().clearNextStartTimes().clearWarnings().build();
        }
        return body;
    }

    private static Pool withoutCounts(Pool pool) {
        return pool.toBuilder()
                // A broker of the previous release does not name this default.
                .setUserTaskLimit(pool.getUserTaskLimit() == 0 ? UserQuota.DEFAULT_TASKS : pool.getUserTaskLimit())
                .clearHostCount()
                .clearSessionCount()
                .clearSeatCount()
                .clearOpenHostCount()
                .clearLostHostCount()
                .clearUnhealthyHostCount()
                .clearFreeSeatCount()
                .clearWaitingCount()
                .build();
    }
}
