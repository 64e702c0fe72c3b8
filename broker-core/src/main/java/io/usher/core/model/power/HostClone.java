package io.usher.core.model.power;

import io.usher.core.model.LogTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The machine that a pool creates for one of its hosts.
 *
 * @param version of the pool's template
 * @param personal whether it is a full copy that belongs to its first user
 * @param identity empty until a primary is permitted to create it
 * @param tokens SHA-256 of each join token that the machine may have been given; each primary makes its own
 * @param keySha256 of its agent, once it has joined
 * @param creation the time in which a call of a driver may still create it
 */
public record HostClone(
        int version,
        Machine template,
        CloneStage stage,
        boolean personal,
        Optional<CloneIdentity> identity,
        List<String> tokens,
        Optional<String> keySha256,
        Optional<PowerPermit> creation) {

    /** More failovers during one creation make it fail. */
    public static final int MAX_TOKENS = 8;

    public HostClone {
        tokens = List.copyOf(tokens);
    }

    /** A clone that is about to be created. */
    public static HostClone of(TemplateVersion version, boolean personal) {
        return new HostClone(
                version.number(),
                version.template(),
                CloneStage.NEW,
                personal,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /** A personal desktop that the site has found on the hypervisor. Its version is only assumed. */
    public static HostClone found(TemplateVersion version, CloneIdentity identity) {
        return of(version, true).prepared(identity, "").in(CloneStage.PROVEN);
    }

    /** Its tokens are void once it has succeeded or failed. */
    public HostClone in(CloneStage next) {
        return new HostClone(version, template, next, personal, identity, List.of(), keySha256, creation);
    }

    public HostClone withPersonal(boolean isPersonal) {
        return new HostClone(version, template, stage, isPersonal, identity, tokens, keySha256, creation);
    }

    public HostClone withCreation(Optional<PowerPermit> permit) {
        return new HostClone(version, template, stage, personal, identity, tokens, keySha256, permit);
    }

    /** The first identity stays, so that every primary creates the same machine. */
    public HostClone prepared(CloneIdentity proposed, String tokenSha256) {
        List<String> all = hasJoined()
                ? tokens
                : Stream.concat(tokens.stream(), Stream.of(tokenSha256))
                        .distinct()
                        .toList();
        return new HostClone(
                version, template, stage, personal, identity.or(() -> Optional.of(proposed)), all, keySha256, creation);
    }

    /** The token stays valid for this key alone, since the answer to the machine may get lost. */
    public HostClone joined(String tokenSha256, String key) {
        return new HostClone(
                version, template, stage, personal, identity, List.of(tokenSha256), Optional.of(key), creation);
    }

    /** A restored site has no key of a clone that joined after the backup, but accepts its certificate. */
    public boolean hasJoined() {
        return keySha256.isPresent() || stage == CloneStage.PROVEN;
    }

    /** Whether a late call may still create the machine, so that deleting it now could leak it. */
    public boolean mayBeCreated(LogTime now) {
        return creation.filter(permit -> permit.expires().isAfter(now)).isPresent();
    }
}
