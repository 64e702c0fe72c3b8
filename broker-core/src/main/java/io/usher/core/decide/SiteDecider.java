package io.usher.core.decide;

import io.usher.core.command.AdoptDomain;
import io.usher.core.command.Answer;
import io.usher.core.command.Answer.SiteAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.FoundSite;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.SetLogTime;
import io.usher.core.command.SetSharedAddress;
import io.usher.core.command.UpdateBranding;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.command.UpdateSite;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.KnownDomains;
import io.usher.core.decide.common.Ruling;
import io.usher.core.decide.upgrade.StrictUpgrade;
import io.usher.core.event.Event;
import io.usher.core.event.Event.SiteChanged;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.gateway.SharedAddress;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Rules of the site itself. */
final class SiteDecider {

    static final CommandTable<SiteDecider> COMMANDS = CommandTable.of(SiteDecider::new)
            .on(AdoptDomain.class, SiteDecider::adopt)
            .on(FoundSite.class, SiteDecider::found)
            .on(RaiseFeatureLevel.class, SiteDecider::raise)
            .on(SetLogTime.class, (decider, command) -> decider.setTime())
            .on(SetSharedAddress.class, SiteDecider::setSharedAddress)
            .on(UpdateBranding.class, SiteDecider::updateBranding)
            .on(UpdateSecuritySettings.class, SiteDecider::updateSecurity)
            .on(UpdateSiteConfig.class, SiteDecider::updateConfig)
            .on(UpdateSite.class, SiteDecider::update);

    private final BrokerView view;
    private final CommandContext context;

    SiteDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    private Ruling found(FoundSite command) {
        if (view.site().isPresent()) {
            return Ruling.refuse(
                    RefusalReason.SITE_EXISTS, "site", view.site().get().id());
        }
        return changed(new Site(
                command.id(), command.displayName(), command.settings(), command.featureLevel(), context.position()));
    }

    /** The tables are adapted as a whole, when the command is applied. A site of this level has been founded. */
    private Ruling setTime() {
        return Ruling.done(new SiteChanged(view.site().orElseThrow()));
    }

    private Ruling update(UpdateSite command) {
        return change(
                command.expected(), site -> site.with(command.displayName(), command.settings(), context.position()));
    }

    /** A site of this level has been founded. */
    private Ruling adopt(AdoptDomain command) {
        Site site = view.site().orElseThrow();
        Site adopting = site.withDomainOr(Optional.of(command.domain()));
        return adopting.equals(site) ? Ruling.done() : Ruling.done(new SiteChanged(adopting));
    }

    private Ruling updateSecurity(UpdateSecuritySettings command) {
        return change(
                command.expected(), site -> site.with(withEnrollmentEnd(command.security(), site), context.position()));
    }

    private SecuritySettings withEnrollmentEnd(SecuritySettings next, Site site) {
        return site.featureLevel().covers(FeatureLevel.ENROLLMENT_PERIOD)
                ? next.with(next.secondFactor()
                        .withEnrollmentEnd(site.securitySettings().secondFactor(), context.now()))
                : next;
    }

    private Ruling updateBranding(UpdateBranding command) {
        return change(command.expected(), site -> site.with(command.branding(), context.position()));
    }

    /** A site of this level has been founded. */
    private Ruling updateConfig(UpdateSiteConfig command) {
        SiteConfig config = new SiteConfig(command.entries(), context.position());
        return Etag.refuseUnless(command.expected(), view.config().changed())
                .orElseGet(() -> config.entries().equals(view.config().entries())
                        ? Ruling.done()
                        : new Ruling(new Answer.Done(), configChanged(config, command.endedMethods())));
    }

    private List<Event> configChanged(SiteConfig config, List<SignInMethod> endedMethods) {
        List<Event> events = new ArrayList<>();
        Site site = view.site().orElseThrow().withConfig(Optional.of(config));
        boolean hasDomain = site.featureLevel().covers(FeatureLevel.DISTINCT_PEOPLE);
        events.add(new SiteChanged(hasDomain ? site.withDomainOr(Optional.empty()) : site));
        List<SignIn> ended = view.security().signIns().all().stream()
                .filter(signIn -> endedMethods.contains(signIn.claims().method()))
                .toList();
        ended.forEach(signIn -> events.add(new Event.SignInRemoved(signIn.id())));
        ended.stream()
                .flatMap(signIn -> view.security().knownGroups().of(signIn.user()).stream())
                .map(KnownGroups::id)
                .sorted()
                .distinct()
                .forEach(id -> events.add(new Event.GroupsForgotten(id)));
        return events;
    }

    /** The same host keeps its creation time, and with it the CA that browsers trust. */
    private Ruling setSharedAddress(SetSharedAddress command) {
        long created = view.sharedAddress()
                .filter(old -> old.host().equals(command.host()))
                .map(SharedAddress::createdMillis)
                .orElse(context.now().epochMillis());
        Optional<SharedAddress> address = command.host().isEmpty()
                ? Optional.empty()
                : Optional.of(new SharedAddress(command.host(), command.routerId(), created, command.unicast()));
        return change(Optional.empty(), site -> site.withSharedAddress(address, context.position()));
    }

    private Ruling change(Optional<LogPosition> expected, UnaryOperator<Site> change) {
        Optional<Site> site = view.site();
        if (site.isEmpty()) {
            return Ruling.refuse(RefusalReason.SITE_NOT_FOUNDED);
        }
        return Etag.refuseUnless(expected, site.get().changed()).orElseGet(() -> changed(change.apply(site.get())));
    }

    /** Raising the site to its current level changes nothing, and a repeated request gets the same answer. */
    private Ruling raise(RaiseFeatureLevel command) {
        Optional<Site> site = view.site();
        if (site.isEmpty()) {
            return Ruling.refuse(RefusalReason.SITE_NOT_FOUNDED);
        }
        FeatureLevel present = site.get().featureLevel();
        if (present.equals(command.level())) {
            return Ruling.answer(answer(site.get()));
        }
        if (present.covers(command.level())) {
            return Ruling.refuse(RefusalReason.FEATURE_LEVEL_LOWERED, "level", present, "asked", command.level());
        }
        Site raised = raised(site.get(), command.level());
        return command.level().covers(FeatureLevel.ALWAYS_STRICT) && !present.covers(FeatureLevel.ALWAYS_STRICT)
                ? makeStrict(new StrictUpgrade(view, site.get()), raised)
                : changed(raised);
    }

    private Ruling makeStrict(StrictUpgrade upgrade, Site raised) {
        Optional<IdentityPattern> last = upgrade.lastAdministrator();
        if (last.isPresent()) {
            return Ruling.refuse(RefusalReason.LAST_ADMINISTRATOR, "identity", last.get());
        }
        Site site = upgrade.adapt(raised, context.position(), context.now());
        return new Ruling(
                answer(site),
                Stream.concat(Stream.of(new SiteChanged(site)), upgrade.extendedLogins(context.now()))
                        .toList());
    }

    private Site raised(Site site, FeatureLevel level) {
        Site raised = site.with(level, context.position());
        boolean beginsToFold =
                level.covers(FeatureLevel.FOLDED_NAMES) && !site.featureLevel().covers(FeatureLevel.FOLDED_NAMES);
        return beginsToFold
                ? raised.with(
                        site.displayName(), site.settings().with(KnownDomains.settingFor(view)), context.position())
                : raised;
    }

    private static Ruling changed(Site site) {
        return Ruling.answer(answer(site), new SiteChanged(site));
    }

    /** Answers are remembered, and must not keep a secret that was replaced. */
    private static SiteAnswer answer(Site site) {
        return new SiteAnswer(site.withConfig(Optional.empty()));
    }
}
