package io.usher.core.decide;

import io.usher.core.decide.common.ChangedHosts;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.HostChange;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostFiles;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;

/** Notes that a dedicated host has its owner's files, whichever command shows that the owner was there. */
final class OwnersFiles {

    /** What the owner of a binding does to the files of its host. */
    interface Use {
        HostFiles apply(HostFiles files, HostBinding binding);
    }

    private OwnersFiles() {}

    /** The ruling with the changes of files that follow from its events. */
    static Ruling complete(BrokerView view, Ruling ruling) {
        if (!view.bindings().isAnyPoolDedicated()) {
            return ruling;
        }
        List<Event> events = new ArrayList<>(ruling.events());
        for (Event event : ruling.events()) {
            if (event instanceof Event.SessionChanged changed && isArrival(changed.session())) {
                noteUse(view, changed.session().host(), HostFiles::of, events);
            } else if (event instanceof Event.SiteChanged changed && beginsToKeep(view, changed.site())) {
                view.hosts().forEach(host -> noteAtUpgrade(view, host, events));
            }
        }
        return new Ruling(ruling.reply(), events, ruling.audit());
    }

    /** Adds the event for a host that its owner uses, or may use. */
    static void noteUse(BrokerView view, HostId id, Use use, List<Event> events) {
        view.host(id)
                .filter(host -> view.featureLevel().covers(FeatureLevel.KEPT_MACHINES))
                .filter(host -> !host.isWrongKind(pool(view, host).settings(), view.featureLevel()))
                .ifPresent(host -> note(view, ChangedHosts.after(host, events), use, events));
    }

    private static boolean isArrival(Session session) {
        return session.state() != SessionState.ENDED
                && session.status().confirmed().isPresent();
    }

    private static boolean beginsToKeep(BrokerView view, Site site) {
        return site.featureLevel().covers(FeatureLevel.KEPT_MACHINES)
                && !view.featureLevel().covers(FeatureLevel.KEPT_MACHINES);
    }

    /** Earlier levels do not know whether an owner has been there, and do not ask agents after a restore. */
    private static void noteAtUpgrade(BrokerView view, Host host, List<Event> events) {
        if (host.isAbsent()) {
            return;
        }
        note(view, host, HostFiles::of, events);
        Pool pool = pool(view, host);
        if (host.isPersonal() && pool.rollout().restored() && !view.bindings().isInForce(pool, host.id())) {
            events.add(changed(host.with(host.files().doubted())));
        }
    }

    /** A pool that resets its hosts after each session keeps nothing for their owners. */
    private static void note(BrokerView view, Host host, Use use, List<Event> events) {
        Pool pool = pool(view, host);
        view.bindings()
                .find(host.id())
                .filter(binding -> view.bindings().isInForce(pool, host.id()))
                .filter(binding -> !pool.settings().powerPolicy().resetAfterLogOff())
                .map(binding -> use.apply(host.files(), binding))
                .filter(files -> !files.equals(host.files()))
                .ifPresent(files -> events.add(changed(host.with(files))));
    }

    /** A host that was removed comes back with the files of the owner who has waited for it. */
    static Host returned(BrokerView view, Host host) {
        return view.bindings()
                .find(host.id())
                .filter(binding -> view.featureLevel().covers(FeatureLevel.KEPT_MACHINES))
                .map(binding -> host.with(host.files().of(binding)))
                .orElse(host);
    }

    static Event changed(Host host) {
        return new Event.HostChanged(host, HostChange.FILES_CHANGED);
    }

    private static Pool pool(BrokerView view, Host host) {
        return view.pool(host.pool()).orElseThrow();
    }
}
