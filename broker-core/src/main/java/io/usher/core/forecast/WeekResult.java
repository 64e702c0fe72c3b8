package io.usher.core.forecast;

/**
 * What a week costs with one strategy.
 *
 * @param hostMinutes for which machines ran, their boots included
 * @param logons all requests of users
 * @param waited logons that got a seat, but not at once
 * @param turnedAway logons that got no seat
 */
public record WeekResult(
        PowerStrategy strategy, long hostMinutes, int logons, int waited, int longestWaitMinutes, int turnedAway) {}
