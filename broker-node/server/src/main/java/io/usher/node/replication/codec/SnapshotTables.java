package io.usher.node.replication.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.audit.AuditForgotten;
import io.usher.core.model.authority.RenewedKey;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.Site;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.factor.SignInFactor;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.gateway.AcmeChallenge;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolScaling;
import io.usher.core.model.pool.ScalingAdvice;
import io.usher.core.model.pool.UsageHistory;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.KnownBrowser;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.LinkedAccount;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.Session;
import io.usher.core.state.EndedWait;
import io.usher.core.state.NotificationImage;
import io.usher.core.state.SecurityImage;
import io.usher.core.state.StateImage;
import io.usher.core.state.WaitingImage;
import io.usher.core.state.answer.RememberedAnswer;
import io.usher.core.state.factor.FactorImage;
import io.usher.core.state.table.RotationImage;
import io.usher.proto.internal.v1.SnapshotChunk;
import io.usher.proto.internal.v1.SnapshotHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The tables of a snapshot: how their rows are written, and the rows that were read. */
final class SnapshotTables {

    /** In the order in which they are written. */
    static final List<Table<?>> ALL = List.of(
            new Table<>("sites", Site.class, image -> image.site().stream().toList()),
            new Table<>("brokers", BrokerProfile.class, StateImage::brokers),
            new Table<>("roles", RoleGrant.class, image -> image.security().roles()),
            new Table<>("audit", AuditEntry.class, image -> image.security().audit()),
            new Table<>("pools", Pool.class, StateImage::pools),
            new Table<>("resources", Resource.class, StateImage::resources),
            new Table<>("hosts", Host.class, StateImage::hosts),
            new Table<>("sessions", Session.class, StateImage::sessions),
            new Table<>("ended", Session.class, StateImage::ended),
            new Table<>("cursors", StateImage.Cursor.class, StateImage::cursors),
            new Table<>("schedules", Schedule.class, StateImage::schedules),
            new Table<>("decisions", Decision.class, StateImage::decisions),
            new Table<>("answers", RememberedAnswer.class, StateImage::answers),
            new Table<>("folders", Folder.class, StateImage::folders),
            new Table<>("queue", QueueEntry.class, image -> image.waiting().entries()),
            new Table<>("ended_waits", EndedWait.class, image -> image.waiting().ended()),
            new Table<>("actions", Action.class, StateImage::actions),
            new Table<>("scalings", PoolScaling.class, StateImage::scalings),
            new Table<>("advice", ScalingAdvice.class, StateImage::advice),
            new Table<>("bindings", HostBinding.class, StateImage::bindings),
            new Table<>(
                    "notification_rules",
                    NotificationRule.class,
                    image -> image.notifications().rules()),
            new Table<>(
                    "notifications",
                    Notification.class,
                    image -> image.notifications().latest()),
            new Table<>(
                    "join_tokens", JoinToken.class, image -> image.security().joinTokens()),
            new Table<>(
                    "revoked_holders",
                    RevokedHolder.class,
                    image -> image.security().revoked()),
            new Table<>(
                    "enrollments", Enrollment.class, image -> image.security().enrollments()),
            new Table<>(
                    "credentials",
                    ProgramCredential.class,
                    image -> image.security().credentials()),
            new Table<>(
                    "rotations",
                    Rotation.class,
                    image -> image.security().rotation().latest().stream().toList()),
            new Table<>(
                    "renewed_keys",
                    RenewedKey.class,
                    image -> image.security().rotation().renewed()),
            new Table<>("usage", UsageHistory.class, StateImage::usage),
            new Table<>("sign_ins", SignIn.class, image -> image.security().signIns()),
            new Table<>(
                    "known_groups", KnownGroups.class, image -> image.security().knownGroups()),
            new Table<>(
                    "known_browsers",
                    KnownBrowser.class,
                    image -> image.security().knownBrowsers()),
            new Table<>(
                    "linked_accounts",
                    LinkedAccount.class,
                    image -> image.security().linkedAccounts()),
            new Table<>(
                    "acme_challenges",
                    AcmeChallenge.class,
                    image -> image.security().acmeChallenges()),
            new Table<>("gateways", Gateway.class, image -> image.security().gateways()),
            new Table<>(
                    "user_factors",
                    UserFactors.class,
                    image -> image.security().factors().users()),
            new Table<>(
                    "sign_in_factors",
                    SignInFactor.class,
                    image -> image.security().factors().signIns()));

    private static final Map<Integer, Table<?>> BY_FIELD =
            ALL.stream().collect(Collectors.toUnmodifiableMap(table -> table.field.getNumber(), table -> table));

    private final Map<String, List<?>> rows = new HashMap<>(Map.of("answers", StateImage.newAnswerList()));

    /**
     * A table.
     *
     * @param <T> its rows
     */
    static final class Table<T> {

        final FieldDescriptor field;
        final Function<StateImage, List<T>> rows;
        private final ValueCodec codec;

        Table(String name, Class<T> row, Function<StateImage, List<T>> rows) {
            this.field = SnapshotChunk.getDescriptor().findFieldByName(name);
            this.rows = rows;
            this.codec = Binder.SHARED.valueCodec(row, field);
        }

        Row encode(T row) {
            ReverseWriter out = new ReverseWriter();
            codec.write(row, true, out);
            out.writeVarint(field.getNumber() << 3 | codec.wireType);
            return new Row(field.getNumber(), out.toByteString());
        }
    }

    /** A row as stored in a chunk: tag, length and content. */
    record Row(int field, ByteString bytes) {}

    /** Adds the rows of a chunk. */
    void add(CodedInputStream chunk) throws IOException {
        for (int tag = chunk.readTag(); tag != 0; tag = chunk.readTag()) {
            Table<?> table = BY_FIELD.get(WireFormat.getTagFieldNumber(tag));
            if (table == null) {
                throw new FormatException("the snapshot has a table that this version does not know; run a version that"
                        + " is at least as new as the newest broker of the site");
            }
            rows(table.field.getName()).add(table.codec.read(chunk));
        }
    }

    @SuppressWarnings("unchecked") // the name says which rows
    private <T> List<T> rows(String table) {
        return (List<T>) rows.computeIfAbsent(table, name -> new ArrayList<>());
    }

    StateImage image(SnapshotHeader header) {
        List<Site> sites = rows("sites");
        if (sites.size() > 1) {
            throw new FormatException("a snapshot must have at most one site, found " + sites.size());
        }
        return new StateImage(
                new LogPosition(
                        header.getApplied().getIndex(), header.getApplied().getOrdinal()),
                new LogTime(header.getNowMillis()),
                sites.stream().findFirst(),
                rows("brokers"),
                security(header),
                rows("pools"),
                rows("resources"),
                rows("folders"),
                rows("hosts"),
                rows("sessions"),
                rows("ended"),
                rows("actions"),
                rows("bindings"),
                rows("cursors"),
                rows("scalings"),
                rows("advice"),
                rows("schedules"),
                new WaitingImage(rows("queue"), rows("ended_waits")),
                rows("decisions"),
                rows("answers"),
                header.getAnswersDroppedEarly(),
                new NotificationImage(rows("notification_rules"), rows("notifications")),
                rows("usage"));
    }

    private SecurityImage security(SnapshotHeader header) {
        return new SecurityImage(
                rows("roles"),
                rows("audit"),
                new AuditForgotten(header.getAuditForgottenCount(), header.getAuditForgottenRevision()),
                rows("join_tokens"),
                rows("revoked_holders"),
                rows("sign_ins"),
                rows("known_groups"),
                rows("known_browsers"),
                rows("linked_accounts"),
                rows("enrollments"),
                rows("credentials"),
                rows("acme_challenges"),
                rows("gateways"),
                new FactorImage(rows("user_factors"), rows("sign_in_factors")),
                new RotationImage(this.<Rotation>rows("rotations").stream().findFirst(), rows("renewed_keys")));
    }
}
