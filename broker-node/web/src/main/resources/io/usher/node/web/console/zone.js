// The time zone in which the pages show times: that of the browser.
export const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

/**
 * With the year, for a time that may be far off.
 * @param {number} milliseconds
 */
export function dateAndTime(milliseconds) {
  return new Date(milliseconds).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" });
}
