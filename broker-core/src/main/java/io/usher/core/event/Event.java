package io.usher.core.event;

import io.usher.core.command.Reply;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.Site;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.factor.FactorChange;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.SignInFactor;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolScaling;
import io.usher.core.model.pool.ScalingAdvice;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.Session;
import java.util.Optional;

/** A fact, complete in itself: writing it requires no further data that a decision depends on. */
public sealed interface Event {

    /** Calls the method of the handler for this kind of event. */
    void accept(EventHandler handler);

    /** The site was founded or changed. */
    record SiteChanged(Site site) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A broker was registered or changed. */
    record BrokerChanged(BrokerProfile broker, BrokerChange change) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A role was granted. */
    record RoleGranted(RoleGrant grant) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A role was revoked. */
    record RoleRevoked(RoleGrant grant) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** The certificates of a machine or person were revoked. */
    record CertificatesRevoked(RevokedHolder holder) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A machine or person got a certificate, or the pool of a host was recorded. */
    record EnrollmentChanged(Enrollment enrollment, EnrollmentChange change) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** An enrollment made room for another. */
    record EnrollmentForgotten(Enrollment enrollment) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** The facts about the credentials of programs. */
    sealed interface CredentialEvent extends Event permits CredentialChanged {}

    /** The facts about a rotation of the site's CAs. */
    sealed interface RotationEvent extends Event permits RenewalConfirmed, RotationChanged {}

    /** A join token was created or used. */
    record JoinTokenChanged(JoinToken token) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A join token was revoked, or expired long ago. */
    record JoinTokenRemoved(LogPosition token) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A person signed in. */
    record SignInCreated(SignIn signIn) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** The facts about attempts, browsers and the use of sign-ins. */
    sealed interface SignInEvent extends Event
            permits AccountsLinked, BrowserForgotten, BrowserLearned, SignInChanged, SignInUnlocked, SignInsFailed {
        @Override
        default void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A sign-in has ended. */
    record SignInRemoved(LogPosition signIn) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A user enrolled or showed a second factor of this kind, or failed to; or was reset, which has no kind. */
    record SecondFactorsChanged(
            UserFactors factors, FactorChange change, Optional<FactorKind> kind, String clientAddress)
            implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A sign-in got or spent a challenge, or has shown a second factor. */
    record SignInFactorChanged(SignInFactor progress) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A sign-in told a user's groups. */
    record GroupsLearned(KnownGroups known) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A user's groups are no longer known. */
    record GroupsForgotten(LogPosition known) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** The facts about gateways and their ACME challenges. */
    sealed interface GatewayEvent extends Event
            permits AcmeChallengeCreated, AcmeChallengeRemoved, GatewayChanged, GatewayRemoved {
        @Override
        default void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A pool was created or changed. */
    record PoolChanged(Pool pool) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** The estimated cost of a session in a pool has changed. */
    record SeatCostLearned(Pool pool) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A pool was deleted. */
    record PoolDeleted(PoolId pool) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A resource was created or changed. */
    record ResourceChanged(Resource resource) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A resource was deleted. */
    record ResourceDeleted(ResourceId resource) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A folder was created, moved or changed. */
    record FolderChanged(Folder folder) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A folder was deleted. */
    record FolderDeleted(FolderId folder) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A host was created or changed. */
    record HostChanged(Host host, HostChange change) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A host was removed. */
    record HostRemoved(HostId host) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A session was created or changed. */
    record SessionChanged(Session session, SessionChange change) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** An action was requested, or its result is known. */
    record ActionChanged(Action action) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A host was bound to an owner, or its binding was renewed. */
    record BindingChanged(HostBinding binding) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** The binding of a host has ended. */
    record BindingRemoved(HostId host) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** Round robin of a pool continues after this host. */
    record CursorMoved(PoolId pool, HostId host) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** The workload of a pool calls for more hosts or fewer. */
    record ScalingWatched(PoolScaling scaling) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** The workload of a pool calls for nothing any more. */
    record ScalingEased(PoolId pool) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A provisioner gets new advice. */
    record ScalingAdvised(ScalingAdvice advice) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A schedule was created or changed. */
    record ScheduleChanged(Schedule schedule) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A schedule was deleted. */
    record ScheduleDeleted(ScheduleId schedule) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A notification rule was set, or its state has changed. */
    record NotificationRuleChanged(NotificationRule rule) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A notification rule was deleted. */
    record NotificationRuleDeleted(NotificationRuleId rule) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A notification was raised, or its delivery was tried. */
    record NotificationChanged(Notification notification) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** A place in the queue was taken or renewed. */
    record QueueEntryChanged(QueueEntry entry) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /**
     * A place in the queue has ended.
     *
     * @param outcome the assignment, or why there is none
     */
    record QueueLeft(QueueEntry entry, LogTime time, Reply outcome) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }

    /** An assignment was decided. */
    record DecisionRecorded(Decision decision) implements Event {
        @Override
        public void accept(EventHandler handler) {
            handler.handle(this);
        }
    }
}
