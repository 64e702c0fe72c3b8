package io.usher.node.api;

import com.google.common.hash.Hashing;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.ChangeSettings;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.Reply;
import io.usher.core.decide.SettingsDraft;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.DraftBroker;
import io.usher.node.api.call.Update;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.security.Lockouts;
import io.usher.node.api.siteconfig.ConfigUpdates;
import io.usher.node.api.siteconfig.EndedSignIns;
import io.usher.node.api.siteconfig.PreparedUpdate;
import io.usher.node.api.siteconfig.SignInLockouts;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.ChangeSettingsResponse;
import io.usher.proto.v1.SettingsServiceGrpc;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Serves the gRPC service for changes of several settings together. Each change becomes a command by way of the service
 * for its kind, on a draft of the state; the commands enter the log as one.
 */
public final class SettingsGrpc extends SettingsServiceGrpc.SettingsServiceImplBase {

    private final Calls calls;
    private final ConfigUpdates configUpdates;

    public SettingsGrpc(Calls calls, ConfigUpdates configUpdates) {
        this.calls = calls;
        this.configUpdates = configUpdates;
    }

    @Override
    public void changeSettings(ChangeSettingsRequest request, StreamObserver<ChangeSettingsResponse> observer) {
        calls.answer(request, observer, call -> {
            check(request);
            Caller caller = Caller.current();
            request.getChangesList()
                    .forEach(change -> SettingsDispatcher.method(change).ifPresent(caller::requireRoleFor));
            List<RequestId> attempts = Update.attemptsOf(Call.requestId(request.getRequestId()));
            Context context = Context.current();
            return prepareConfig(call, request)
                    .thenCompose(config -> new Attempt(call, request, attempts, context, config).run(1));
        });
    }

    /** A draft is made within one read, which cannot wait for the site keys. */
    private CompletionStage<Optional<PreparedUpdate>> prepareConfig(Call call, ChangeSettingsRequest request) {
        for (int i = 0; i < request.getChangesCount(); i++) {
            if (request.getChanges(i).hasUpdateSiteConfig()) {
                try {
                    return configUpdates
                            .prepare(call, request.getChanges(i).getUpdateSiteConfig(), request.getValidateOnly())
                            .thenApply(Optional::of);
                } catch (InvalidFieldsException e) {
                    return CompletableFuture.failedFuture(
                            StatusMapping.ofChanges(new TreeMap<>(Map.of(i, StatusMapping.toStatus(e)))));
                }
            }
        }
        return CompletableFuture.completedFuture(Optional.empty());
    }

    private static void check(ChangeSettingsRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        int count = request.getChangesCount();
        if (count < 1 || count > ChangeSettings.MAX) {
            checks.violate("changes", "must be 1 to " + ChangeSettings.MAX + ", found " + count);
        }
        Set<String> objects = new HashSet<>();
        for (int i = 0; i < Math.min(count, ChangeSettings.MAX); i++) {
            String object = SettingsDispatcher.object(request.getChanges(i));
            if (!objects.add(object)) {
                checks.violate("changes[" + i + "]", object + " is changed twice; combine the two");
            }
        }
        checks.result(() -> count);
    }

    /**
     * The commands that the changes translate to, or why some of them are refused.
     *
     * @param lockouts returns who is locked out or signed out; throws for a lockout that the request does not allow
     */
    private record Draft(
            RequestId request,
            List<Command> commands,
            SortedMap<Integer, StatusRuntimeException> refused,
            Supplier<List<String>> lockouts) {}

    /** One request, tried again when an object changes between the draft and its place in the log. */
    private final class Attempt {

        private final Call call;
        private final ChangeSettingsRequest request;
        private final List<RequestId> ids;
        private final Context context;
        private final Optional<PreparedUpdate> config;
        private final long wanted;

        Attempt(
                Call call,
                ChangeSettingsRequest request,
                List<RequestId> ids,
                Context context,
                Optional<PreparedUpdate> config) {
            this.call = call;
            this.request = request;
            this.ids = ids;
            this.context = context;
            this.config = config;
            byte[] asked = request.toBuilder()
                    .clearRequestId()
                    .clearValidateOnly()
                    .build()
                    .toByteArray();
            this.wanted = config.map(update -> update.fingerprint(asked))
                    .orElseGet(() -> Hashing.sha256().hashBytes(asked).asLong());
        }

        CompletionStage<ChangeSettingsResponse> run(int round) {
            return call.read(Freshness.LINEARIZABLE, this::draft).thenCompose(found -> {
                Draft draft = found.value();
                if (!draft.refused().isEmpty()) {
                    return CompletableFuture.failedFuture(StatusMapping.ofChanges(draft.refused()));
                }
                List<String> warnings = draft.lockouts().get();
                return call.submit(new ChangeSettings(draft.commands(), wanted), draft.request())
                        .thenCompose(committed -> isConflict(committed.reply()) && round < ids.size()
                                ? run(round + 1)
                                : CompletableFuture.completedFuture(ChangeSettingsResponse.newBuilder()
                                        .setHeader(call.header(Call.accepted(committed)))
                                        .addAllWarnings(warnings)
                                        .build()));
            });
        }

        private Draft draft(BrokerView view) {
            for (RequestId id : ids) {
                Optional<Reply> known = view.answer(id);
                if (known.isEmpty()) {
                    return draft(view, id);
                }
                if (!isConflict(known.get())) {
                    // A retry: the log has the answer, and compares what was asked for.
                    return new Draft(id, List.of(), new TreeMap<>(), List::of);
                }
            }
            return draft(view, ids.get(ids.size() - 1));
        }

        private Draft draft(BrokerView view, RequestId id) {
            CommandContext supposed =
                    new CommandContext(view.applied().untaken(), calls.logTime(), Optional.of(id), call.origin());
            SettingsDraft draft = new SettingsDraft(view, supposed.notBefore(view.now()));
            DraftBroker broker = new DraftBroker(draft);
            SettingsDispatcher services =
                    new SettingsDispatcher(new Calls(broker, calls.headers(), calls.settings()), config);
            SortedMap<Integer, StatusRuntimeException> refused = new TreeMap<>();
            context.run(() -> makeAll(services, refused));
            Lockouts ofRoles = Lockouts.of(view, broker.commands());
            Optional<SignInLockouts> ofSignIn = config.map(update -> SignInLockouts.of(view, Caller.KEY.get(context)));
            SiteConfig after = draft.view().config();
            List<String> signOuts = config.isPresent() ? EndedSignIns.of(view).warnings(after) : List.of();
            return new Draft(id, broker.commands(), refused, () -> {
                List<String> all = new ArrayList<>(ofRoles.require(request));
                ofSignIn.ifPresent(lockouts -> all.addAll(lockouts.require(after, request.getAllowLockout())));
                all.addAll(signOuts);
                config.ifPresent(update -> all.addAll(update.warnings(after)));
                return all;
            });
        }

        /** Notes every mistake, but not those that follow from an earlier one. */
        private void makeAll(SettingsDispatcher services, SortedMap<Integer, StatusRuntimeException> refused) {
            Set<String> missing = new HashSet<>();
            for (int i = 0; i < request.getChangesCount(); i++) {
                Optional<StatusRuntimeException> failure = services.make(request.getChanges(i));
                if (failure.isPresent()) {
                    if (!StatusMapping.isForWantOf(missing, failure.get())) {
                        refused.put(i, failure.get());
                    }
                    missing.add(SettingsDispatcher.object(request.getChanges(i)));
                }
            }
        }
    }

    private static boolean isConflict(Reply reply) {
        return reply instanceof Refusal refusal && refusal.reason() == RefusalReason.ETAG_MISMATCH;
    }
}
