package io.usher.core.model.pool;

/**
 * The use of a pool, or of the site, in one hour.
 *
 * @param hour whole hours since 1970, by log time
 * @param peak the most sessions and the most seats at any time of the hour
 * @param last at the end of the hour, or at present
 */
public record HourlyUse(long hour, Occupancy peak, Occupancy last) {

    public static final long HOUR_MILLIS = 3_600_000;

    /**
     * Sessions and seats.
     *
     * @param sessions live ones
     * @param seats of the hosts that are up, open or not
     */
    public record Occupancy(long sessions, long seats) {

        public static final Occupancy NONE = new Occupancy(0, 0);

        public Occupancy plus(long moreSessions, long moreSeats) {
            return new Occupancy(sessions + moreSessions, seats + moreSeats);
        }
    }

    /** An hour in which nothing has changed. */
    public static HourlyUse steady(long hour, Occupancy occupancy) {
        return new HourlyUse(hour, occupancy, occupancy);
    }

    /** The same hour after a change. */
    public HourlyUse at(Occupancy now) {
        return new HourlyUse(
                hour, new Occupancy(Math.max(peak.sessions, now.sessions), Math.max(peak.seats, now.seats)), now);
    }
}
