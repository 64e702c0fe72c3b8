package io.usher.node.api.enrollment;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.usher.core.command.CreateJoinToken;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.command.RevokeJoinToken;
import io.usher.core.model.LogTime;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinTokenSettings;
import io.usher.core.model.security.UserName;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.EnumMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.Times;
import io.usher.node.pki.Holder;
import io.usher.node.pki.SiteAuthority;
import io.usher.proto.v1.CreateJoinTokenRequest;
import io.usher.proto.v1.JoinToken;
import io.usher.proto.v1.RevokeCertificatesRequest;
import io.usher.proto.v1.RevokeJoinTokenRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Maps join tokens. */
final class JoinTokenMapping {

    private static final EnumMapping<JoinPurpose, JoinToken.Purpose> PURPOSES =
            EnumMapping.of(JoinPurpose.class, JoinToken.Purpose.class, "PURPOSE_");
    private static final int SHA_256_BYTES = 32;

    private JoinTokenMapping() {}

    static CreateJoinToken toCommand(CreateJoinTokenRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        JoinToken token = request.getJoinToken();
        Supplier<JoinPurpose> purpose = checks.check("join_token.purpose", () -> PURPOSES.toCore(token.getPurpose()));
        Supplier<Optional<PoolId>> pool =
                checks.check("join_token.pool", () -> Names.optional(token.getPool(), Names::pool));
        Supplier<Optional<UserName>> user =
                checks.check("join_token.user", () -> Names.optional(token.getUser(), UserName::new));
        Supplier<List<GroupName>> groups = checks.check("join_token.groups", () -> groups(token.getGroupsList()));
        Supplier<Optional<LogTime>> ends = checks.check(
                "join_token.expire_time",
                () -> token.hasExpireTime() ? Optional.of(Times.time(token.getExpireTime())) : Optional.empty());
        Supplier<String> hash = checks.check("secret_sha256", () -> hex(request.getSecretSha256()));
        boolean isForUser = checks.result(purpose) == JoinPurpose.USER;
        return new CreateJoinToken(
                checks.required(
                        "join_token",
                        () -> checked(new JoinTokenSettings(
                                purpose.get(),
                                pool.get(),
                                user.get(),
                                groups.get(),
                                isForUser && token.getMaxUses() == 0 ? 1 : token.getMaxUses(),
                                token.getNoPortal()))),
                hash.get(),
                ends.get());
    }

    /** What the certificate of a person will say must fit into it. */
    private static JoinTokenSettings checked(JoinTokenSettings settings) {
        settings.user().ifPresent(name -> holder(name, settings.groups()));
        return settings;
    }

    /** Returns the holder of a person's certificate. */
    static Holder holder(UserName user, List<GroupName> groups) {
        List<String> units = new ArrayList<>(List.of(SiteAuthority.USERS));
        groups.forEach(group -> units.add(group.value()));
        return new Holder(user.value(), units, List.of());
    }

    /** The role table knows agents and gateways by such a group. */
    private static List<GroupName> groups(List<String> names) {
        names.stream()
                .filter(SiteAuthority.RESERVED_UNITS::contains)
                .findFirst()
                .ifPresent(name -> {
                    throw new IllegalArgumentException("the group " + name
                            + " is reserved for marking the purpose of a certificate; choose another name");
                });
        return names.stream().map(GroupName::new).toList();
    }

    /** Returns the SHA-256 of a secret. */
    static ByteString sha256(ByteString secret) {
        return ByteString.copyFrom(
                Hashing.sha256().hashBytes(secret.toByteArray()).asBytes());
    }

    /** Returns a SHA-256 as the state has it. */
    static String hex(ByteString sha256) {
        if (sha256.size() != SHA_256_BYTES) {
            throw new IllegalArgumentException("must have " + SHA_256_BYTES + " bytes, found " + sha256.size());
        }
        return HexFormat.of().formatHex(sha256.toByteArray());
    }

    static RevokeJoinToken toCommand(RevokeJoinTokenRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        return new RevokeJoinToken(checks.required("name", () -> Names.joinToken(request.getName())));
    }

    /** @param now the clock, so that the revocation also covers certificates that are dated ahead of log time */
    static RevokeCertificates toCommand(RevokeCertificatesRequest request, Instant now) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<String> unit = checks.check("purpose", () -> unit(PURPOSES.toCore(request.getPurpose())));
        if (request.getId().isEmpty()) {
            checks.violate("id", "must specify whose certificates to revoke");
        }
        String known = checks.result(unit);
        Optional<LogTime> clock = Optional.of(new LogTime(now.toEpochMilli()));
        return checks.required("id", () -> new RevokeCertificates("cn:" + request.getId(), "ou:" + known, clock));
    }

    private static String unit(JoinPurpose purpose) {
        return switch (purpose) {
            case HOST -> SiteAuthority.AGENTS;
            case GATEWAY -> SiteAuthority.GATEWAYS;
            case USER -> SiteAuthority.USERS;
            case BROKER ->
                throw new IllegalArgumentException(
                        "must be a host, a gateway or a user; 'usher broker remove' removes a broker from the site");
        };
    }

    static JoinToken toProto(io.usher.core.model.security.JoinToken token) {
        JoinTokenSettings settings = token.settings();
        return JoinToken.newBuilder()
                .setName(Names.ofJoinToken(token.id()))
                .setPurpose(PURPOSES.toProto(settings.purpose()))
                .setPool(settings.pool().map(Names::of).orElse(""))
                .setUser(settings.user().map(UserName::value).orElse(""))
                .addAllGroups(settings.groups().stream().map(GroupName::value).toList())
                .setExpireTime(Times.of(token.ends()))
                .setMaxUses(settings.maxUses())
                .setNoPortal(settings.noPortal())
                .addAllJoined(token.joined())
                .setUseCount(token.uses())
                .setCreateTime(Times.of(token.created()))
                .build();
    }
}
