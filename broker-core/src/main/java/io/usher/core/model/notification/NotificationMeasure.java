package io.usher.core.model.notification;

/** The measure of a notification rule, for one pool or for the whole site. */
public enum NotificationMeasure {
    /**
     * Sessions as a percentage of the open hosts' seats, rounded down. 100 when there are hosts and none is open, since
     * users cannot log on.
     */
    SEATS,
    /** Sessions on all hosts, including those without an arrival. */
    SESSIONS,
    /** Lost hosts. */
    LOST_HOSTS,
    /** Schedules whose latest occurrence was given up, since too few hosts would have stayed open. */
    STOPPED_SCHEDULES
}
