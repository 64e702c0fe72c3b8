package io.usher.core.event;

/** One method for each kind of event, so that the compiler finds a place where one is missing. */
public interface EventHandler {

    void handle(Event.SiteChanged event);

    void handle(Event.BrokerChanged event);

    void handle(Event.RoleGranted event);

    void handle(Event.RoleRevoked event);

    void handle(Event.CertificatesRevoked event);

    void handle(Event.EnrollmentChanged event);

    void handle(Event.EnrollmentForgotten event);

    void handle(Event.SignInCreated event);

    void handle(Event.SignInRemoved event);

    void handle(Event.SignInEvent event);

    void handle(Event.GatewayEvent event);

    void handle(Event.SecondFactorsChanged event);

    void handle(Event.SignInFactorChanged event);

    void handle(Event.GroupsLearned event);

    void handle(Event.GroupsForgotten event);

    void handle(Event.JoinTokenChanged event);

    void handle(Event.JoinTokenRemoved event);

    void handle(RotationChanged event);

    void handle(RenewalConfirmed event);

    void handle(CredentialChanged event);

    void handle(Event.PoolChanged event);

    void handle(Event.SeatCostLearned event);

    void handle(Event.PoolDeleted event);

    void handle(Event.ResourceChanged event);

    void handle(Event.ResourceDeleted event);

    void handle(Event.FolderChanged event);

    void handle(Event.FolderDeleted event);

    void handle(Event.HostChanged event);

    void handle(Event.HostRemoved event);

    void handle(Event.SessionChanged event);

    void handle(Event.ActionChanged event);

    void handle(Event.BindingChanged event);

    void handle(Event.BindingRemoved event);

    void handle(Event.CursorMoved event);

    void handle(Event.ScalingWatched event);

    void handle(Event.ScalingEased event);

    void handle(Event.ScalingAdvised event);

    void handle(Event.ScheduleChanged event);

    void handle(Event.ScheduleDeleted event);

    void handle(Event.NotificationRuleChanged event);

    void handle(Event.NotificationRuleDeleted event);

    void handle(Event.NotificationChanged event);

    void handle(Event.QueueEntryChanged event);

    void handle(Event.QueueLeft event);

    void handle(Event.DecisionRecorded event);
}
