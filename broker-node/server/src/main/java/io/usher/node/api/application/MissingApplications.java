package io.usher.node.api.application;

import io.usher.core.decide.clone.Protection;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.Rollout;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.session.LaunchFailureCause;
import io.usher.core.state.BrokerView;
import io.usher.node.api.agent.FailureCauses;
import io.usher.node.api.application.TemplateCatalog.CatalogKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds applications that a clone lacks and another version of its template has. Without such a version nothing is
 * concluded, since a user's PATH may have more than the agent's.
 */
public record MissingApplications(TemplateCatalogs catalogs) implements FailureCauses {

    @Override
    public Optional<LaunchFailureCause> of(BrokerView view, HostId host, ResourceId resource) {
        return view.host(host)
                .filter(found -> found.cloned().isPresent())
                .flatMap(clone -> view.resource(resource)
                        .filter(found -> found.kind() == ResourceKind.APPLICATION)
                        .flatMap(found -> cause(view, clone, found.settings().commandLine())));
    }

    private Optional<LaunchFailureCause> cause(BrokerView view, Host clone, String commandLine) {
        Rollout rollout = view.pool(clone.pool()).orElseThrow().rollout();
        List<Machine> templates = Stream.concat(rollout.inUse(), rollout.previous().stream())
                .map(TemplateVersion::template)
                .toList();
        Function<Machine, Optional<Boolean>> has = presence(clone.pool(), templates, commandLine);
        if (has.apply(clone.cloned().orElseThrow().template()).orElse(true)
                || templates.stream().noneMatch(template -> has.apply(template).orElse(false))) {
            return Optional.empty();
        }
        // The version on trial, as during a rollback, will have taken over by the next logon.
        boolean isInNextSession = Protection.fromDeletion(view, clone).yieldsToPool()
                && rollout.current()
                        .flatMap(current -> has.apply(current.template()))
                        .orElse(false)
                && rollout.trial().flatMap(trial -> has.apply(trial.template())).orElse(true);
        return Optional.of(isInNextSession ? LaunchFailureCause.OUTDATED_HOST : LaunchFailureCause.NOT_INSTALLED);
    }

    /** Several applications may share a program, such as flatpak, so the menu entry of the command counts too. */
    private Function<Machine, Optional<Boolean>> presence(PoolId pool, List<Machine> templates, String commandLine) {
        String program = CommandProgram.of(commandLine).orElse("");
        String application = templates.stream()
                .flatMap(template -> catalogs.find(new CatalogKey(pool, template)).stream())
                .flatMap(catalog -> catalog.applicationOf(commandLine).stream())
                .findFirst()
                .orElse("");
        return template -> catalogs.find(new CatalogKey(pool, template))
                .flatMap(catalog -> catalog.applicationOf(commandLine).isPresent()
                        ? Optional.of(true)
                        : catalog.has(program, application));
    }
}
