package io.usher.core.model.power;

import io.usher.core.model.LogTime;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The versions of a pool's template.
 *
 * @param current from which hosts are created; it has had a healthy clone
 * @param trial the version that the settings ask for, until one clone of it is healthy
 * @param previous the version that was current before
 * @param versions how many the pool has had
 * @param restored whether the machines may be newer than the state. None is created or deleted meanwhile
 */
public record Rollout(
        Optional<TemplateVersion> current,
        Optional<TemplateVersion> trial,
        Optional<TemplateVersion> previous,
        int versions,
        boolean restored) {

    /** Of a pool that never had a template. */
    public static final Rollout NONE = new Rollout(Optional.empty(), Optional.empty(), Optional.empty(), 0, false);

    /** The rollout for the pool's setting. A template that is still known keeps its version, and thus its hosts. */
    public Rollout towards(Optional<Machine> template) {
        if (template.equals(trial.or(() -> current).map(TemplateVersion::template))) {
            return this;
        }
        if (template.isEmpty()) {
            return new Rollout(Optional.empty(), Optional.empty(), current.or(() -> previous), versions, restored);
        }
        if (template.equals(current.map(TemplateVersion::template))) {
            return new Rollout(current, Optional.empty(), previous, versions, restored);
        }
        TemplateVersion next = previous.filter(known -> known.template().equals(template.get()))
                .map(TemplateVersion::withoutFailure)
                .orElseGet(() -> new TemplateVersion(versions + 1, template.get(), Optional.empty()));
        return new Rollout(current, Optional.of(next), previous, Math.max(versions, next.number()), restored);
    }

    /** The version to which a rollback leads. During a trial, that ends the trial. */
    public Optional<TemplateVersion> rollback() {
        return trial.isPresent() && current.isPresent() ? current : previous.filter(old -> !isTrial(old.number()));
    }

    /** The versions from which clones are created. */
    public Stream<TemplateVersion> inUse() {
        return Stream.concat(current.stream(), trial.stream());
    }

    public boolean isTrial(int version) {
        return trial.filter(known -> known.number() == version).isPresent();
    }

    /** Whether the version is on trial while another one serves the users. */
    public boolean isCandidate(int version) {
        return isTrial(version) && current.isPresent();
    }

    /** Whether another version has taken its place. */
    public boolean isOutdated(int version) {
        return current.filter(known -> known.number() != version).isPresent() && !isTrial(version);
    }

    /** A clone of the version is healthy. */
    public Rollout succeeded(int version) {
        Rollout reset = changing(known -> known.number() == version ? known.withoutFailure() : known);
        return isTrial(version)
                ? new Rollout(
                        reset.trial,
                        Optional.empty(),
                        current.or(() -> previous).filter(old -> old.number() != version),
                        versions,
                        restored)
                : reset;
    }

    /** A clone of the version has failed. */
    public Rollout failed(int version, PowerAction action, String reason, LogTime now) {
        return changing(known -> known.number() == version ? known.failed(action, reason, now) : known);
    }

    /** Ends all pauses. */
    public Rollout resumed() {
        return changing(TemplateVersion::withoutFailure).withRestored(false);
    }

    public Rollout withRestored(boolean isRestored) {
        return new Rollout(current, trial, previous, versions, isRestored);
    }

    private Rollout changing(UnaryOperator<TemplateVersion> change) {
        return new Rollout(current.map(change), trial.map(change), previous, versions, restored);
    }
}
