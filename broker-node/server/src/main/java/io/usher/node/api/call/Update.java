package io.usher.node.api.call;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.Reply;
import io.usher.core.model.LogPosition;
import io.usher.core.model.RequestId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.ResponseHeader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Updates some fields of an object: reads it, inserts the new values, and replaces it under the etag that was read. If
 * the object changed meanwhile and the caller did not require a version, it tries again, a few times.
 *
 * <p>Each attempt has a request id of its own, derived from the caller's. So a retry of the whole update, by any
 * broker, finds the answer of the successful attempt, although it then reads another version of the object.
 *
 * @param <P> message of the object
 */
public final class Update<P extends Message> {

    /** Attempts before the caller gets the conflict as an error. */
    static final int MAX_TRIES = 5;

    /** Reads and writes one kind of object. */
    public interface Kind<P> {

        /** Returns the current object with its etag; empty when there is none. */
        Optional<Versioned<P>> find(BrokerView view);

        /** Returns the error for an object that does not exist. */
        Refusal notFound();

        /** Returns the command that replaces the contents of the object; throws when they are malformed. */
        Command replace(P contents, LogPosition expected);

        /** Returns the command for an object without changes, to compare two requests. */
        default Command asWanted(P contents) {
            return replace(contents, LogPosition.NONE);
        }

        /** Returns the object from the answer to that command; empty for an answer to another one. */
        Optional<P> answered(Answer answer);
    }

    /** An object and its etag. */
    public record Versioned<P>(P object, LogPosition etag) {}

    /** The object after the change. */
    public record Updated<P>(ResponseHeader header, P object) {}

    /**
     * The requested change.
     *
     * @param etag the version that the caller requires
     */
    public record Request<P extends Message>(P patch, UpdateMask mask, Optional<LogPosition> etag) {

        /**
         * Reads a request.
         *
         * @param patch a message with a field "etag"
         */
        public static <P extends Message> Supplier<Request<P>> of(FieldChecks checks, P patch, FieldMask mask) {
            UpdateMask fields = UpdateMask.of(checks, mask, patch);
            Descriptor type = patch.getDescriptorForType();
            String etag = (String) patch.getField(type.findFieldByName("etag"));
            String path = type.getName().toLowerCase(Locale.ROOT) + ".etag";
            Supplier<Optional<LogPosition>> position =
                    checks.check(path, () -> Names.optional(etag, LogPosition::parse));
            return () -> new Request<>(patch, fields, position.get());
        }
    }

    private record Found<P>(Optional<Versioned<P>> object, List<Optional<Reply>> answers) {}

    private final Call call;
    private final Kind<P> kind;
    private final Request<P> requested;
    private final List<RequestId> requests;

    private Update(Call call, Kind<P> kind, Request<P> requested, RequestId request) {
        this.call = call;
        this.kind = kind;
        this.requested = requested;
        this.requests = attemptsOf(request);
    }

    /**
     * Carries out an update.
     *
     * @param requestId the caller's, or empty
     */
    public static <P extends Message> CompletionStage<Updated<P>> run(
            Call call, Kind<P> kind, Request<P> requested, String requestId) {
        return new Update<>(call, kind, requested, Call.requestId(requestId)).attempt(1);
    }

    private CompletionStage<Updated<P>> attempt(int round) {
        return call.read(
                        Freshness.LINEARIZABLE,
                        view -> new Found<>(
                                kind.find(view),
                                requests.stream().map(view::answer).toList()))
                .thenCompose(found -> goOn(found, round));
    }

    private CompletionStage<Updated<P>> goOn(ReadResult<Found<P>> found, int round) {
        for (int attempt = 0; attempt < requests.size(); attempt++) {
            Optional<Reply> known = found.value().answers().get(attempt);
            if (known.isEmpty()) {
                return replace(found.value(), requests.get(attempt), round);
            }
            if (!isConflict(known.get())) {
                return CompletableFuture.completedFuture(new Updated<>(call.header(found), sameAnswer(known.get())));
            }
        }
        throw conflict();
    }

    private CompletionStage<Updated<P>> replace(Found<P> found, RequestId request, int round) {
        Versioned<P> present = found.object().orElseThrow(() -> ApiException.of(kind.notFound()));
        P contents = requested.mask().apply(present.object(), requested.patch());
        Command command = kind.replace(contents, requested.etag().orElse(present.etag()));
        return call.submit(command, request).thenCompose(committed -> {
            if (isConflict(committed.reply()) || isReused(committed.reply())) {
                // The request id was used already: the same update runs a second time, and the other one was faster.
                return round < 2 * MAX_TRIES ? attempt(round + 1) : CompletableFuture.failedFuture(conflict());
            }
            return CompletableFuture.completedFuture(updated(Call.accepted(committed)));
        });
    }

    private Updated<P> updated(Committed committed) {
        return new Updated<>(call.header(committed), objectIn(committed.reply()));
    }

    /** Returns the remembered answer, unless the id was used for another request. */
    private P sameAnswer(Reply known) {
        if (known instanceof Refusal refusal) {
            throw ApiException.of(refusal);
        }
        P object = objectIn(known);
        // Compared as commands, in which a missing field equals its default.
        P again = requested.mask().apply(object, requested.patch());
        if (!kind.asWanted(again).equals(kind.asWanted(object))) {
            throw reused();
        }
        return object;
    }

    private P objectIn(Reply reply) {
        if (reply instanceof Answer answer) {
            return kind.answered(answer).orElseThrow(this::reused);
        }
        throw new IllegalStateException("a refusal was handled before, found " + reply);
    }

    private boolean isConflict(Reply reply) {
        return requested.etag().isEmpty()
                && reply instanceof Refusal refusal
                && refusal.reason() == RefusalReason.ETAG_MISMATCH;
    }

    private static boolean isReused(Reply reply) {
        return reply instanceof Refusal refusal && refusal.reason() == RefusalReason.REQUEST_ID_REUSED;
    }

    private ApiException reused() {
        return ApiException.of(Refusal.of(RefusalReason.REQUEST_ID_REUSED, "request_id", requests.get(0)));
    }

    private static ApiException conflict() {
        return ApiException.of(Refusal.of(
                RefusalReason.ETAG_MISMATCH, "expected", "no change meanwhile", "found", "one after another"));
    }

    /** Returns the ids under which a request is tried, one after the other: the caller's, and those derived from it. */
    public static List<RequestId> attemptsOf(RequestId first) {
        List<RequestId> requests = new ArrayList<>(List.of(first));
        for (int attempt = 1; attempt < MAX_TRIES; attempt++) {
            byte[] name = ("update " + attempt + " " + first).getBytes(StandardCharsets.UTF_8);
            requests.add(new RequestId(UUID.nameUUIDFromBytes(name).toString()));
        }
        return List.copyOf(requests);
    }
}
