package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;

/** A command in the replicated log. Every broker executes the same commands in the same order. */
public sealed interface Command
        permits AddHost,
                AdmitNext,
                AdvanceRotation,
                AssignSession,
                ChallengeSignIn,
                ChangeSettings,
                CreateAcmeChallenge,
                ConfirmRenewal,
                CreateBinding,
                CreateCredential,
                CreateFolder,
                CreateJoinToken,
                ControlHostLogons,
                ControlHostPower,
                ControlPoolLogons,
                CreatePool,
                CreateResource,
                CreateSchedule,
                CreateSignIn,
                DeleteAcmeChallenge,
                DeleteBinding,
                DeleteFolder,
                DeleteNotificationRule,
                DeletePool,
                DeleteResource,
                DeleteSchedule,
                DeleteSignIn,
                DisconnectSession,
                EndJobs,
                EndSession,
                EnrollClone,
                EnrollSecondFactor,
                ExpireLeases,
                ExpireQueue,
                FoundSite,
                GrantRole,
                KeepWaiting,
                LeaveQueue,
                MarkGatewayDown,
                MarkHostLost,
                MarkHostOff,
                MoveHost,
                RecordHostIdentity,
                AdoptClone,
                AdoptDomain,
                PermitClone,
                PermitPowerCall,
                PromoteBroker,
                ProposeAuthorities,
                RaiseFeatureLevel,
                RecordDelivery,
                RecordLead,
                RecordSignInFailures,
                RecordLogon,
                ReportLogon,
                RecordShadow,
                RedeemJoinToken,
                RedeemTicket,
                RegisterBroker,
                RegisterGateway,
                RegisterHost,
                RemoveBroker,
                RemoveGateway,
                RemoveHost,
                RenewCertificate,
                ReportInventory,
                ReportLoads,
                ReportPower,
                RequestActions,
                ResetSecondFactors,
                ResumePool,
                ReviewNotificationRule,
                RevokeCertificates,
                RevokeCredential,
                RevokeJoinToken,
                RevokeRole,
                ReviewPower,
                ReviewScaling,
                RotateCredential,
                RunScheduleStep,
                SetLogTime,
                SetSharedAddress,
                SetNotificationRule,
                SignOutUser,
                SkipRenewals,
                StandIn,
                StartRotation,
                UnlockSignIn,
                UpdateBranding,
                UpdateBroker,
                UpdateFolder,
                UpdateHost,
                UpdatePool,
                UpdateResource,
                UpdateSchedule,
                UpdateSignIn,
                UpdateSecuritySettings,
                UpdateSite,
                UpdateSiteConfig,
                VerifySecondFactor {

    /**
     * Whether this is a routine command of users, hosts or brokers, of which there are many a second: decisions and
     * sessions record them, and the audit trail does not. All others are changes for which a caller is accountable.
     */
    default boolean isExemptFromAudit() {
        return false;
    }

    /**
     * Whether executing it twice has the same effect as once, and the second answer is as good as the first. All other
     * commands get a request id before their first attempt, so that a retry finds the first answer.
     */
    default boolean isIdempotent() {
        return false;
    }

    /**
     * The minimum feature level of a site for this command. A broker of the last release could not read a new command
     * or field, so it is refused before the log until the site has that level. Content of the levels up to
     * {@link FeatureLevel#FLOOR} need not say so: brokers do not serve below it, and no release wrote content above the
     * level of its site into a log.
     */
    default FeatureLevel needs() {
        return FeatureLevel.FIRST;
    }

    /** The request without the data that a broker observed itself: a retry may come from another address. */
    default Command asked() {
        return this;
    }
}
