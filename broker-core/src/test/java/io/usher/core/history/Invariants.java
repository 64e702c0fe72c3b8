package io.usher.core.history;

import java.util.List;

/** Everything that must hold. A class of its own each, so that a failure has a name. */
final class Invariants {

    private Invariants() {}

    /** For one history. */
    static List<Invariant> all() {
        return List.of(
                new AppliesInOrder(),
                new StateFollowsFromEvents(),
                new RefusalsChangeNothing(),
                new SeatsAreNeverExceeded(),
                new PendingLogonsAreGuarded(),
                new UsersHaveOneSession(),
                new OnlyRequestsEndRunningSessions(),
                new LimitsOnUsersAreKept(),
                new HostsRunOneSessionPerUser(),
                new TicketsOpenWhatWasAsked(),
                new OnlyOpenResourcesCount(),
                new EnoughHostsStayOpen(),
                new FailedLogonsAreCounted(),
                new HealthHasAnExit(),
                new StepsAreDoneOnce(),
                new BatchesTakeTurns(),
                new QueueIsFair(),
                new OneBrokerLeads(),
                new AnAdministratorRemains(),
                new ChangesAreOnRecord(),
                new ActionsAreSettledOnce(),
                new AdviceIsHeldAndNotRepeated(),
                new NotificationsAreSentOnce(),
                new FencesRise(),
                new BoundHostsAreOnesOwn(),
                new RequiredLabelsAreMet(),
                new OnlyOpenHostsAreGranted(),
                new OnlyEmptyHostsAreStopped(),
                new OutstandingTicketsKeepTheSession(),
                new TicketsFitTheSession(),
                new TicketsAreUsedOnce(),
                new RequestsHaveOneAnswer(),
                new TablesAreBounded(),
                new SessionsMoveLegally(),
                new EverythingHasAPlace(),
                new AssignmentFollowsTheRules(),
                new RulesAreAskedInOrder(),
                new RoutesAreTheNearest(),
                new DecisionsTellEverything(),
                new DecisionsCanBeReplayed(),
                new IndexesMatchARecount(),
                new PeaksMatchARecount(),
                new RankingsMatchASearch(),
                new SeatCostsAreLearned(),
                new SettledLoadsAreKept(),
                new InventoriesAreTheTruth(),
                new GivenUpSessionsAreOrderedOff(),
                new HostsAreLostAfterSilence(),
                new LeasesEndInTime(),
                new RestoredBrokersAgree());
    }
}
