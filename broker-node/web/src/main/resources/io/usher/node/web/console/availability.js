// Whether the site can take changes, and whether the broker that serves this page knows the site's data.
import { element, heading } from "./dom.js";

/** @typedef {{ hasQuorum: boolean, header: { broker: string, revision: number } }} Status */

export const NO_PRIMARY = "The site has no primary, since too few of its brokers are running or can reach each other";

let isWithoutPrimary = false;

/** @param {boolean} hasPrimary as of the latest refresh */
export function notePrimary(hasPrimary) {
  isWithoutPrimary = !hasPrimary;
}

export function lacksPrimary() {
  return isWithoutPrimary;
}

/**
 * A broker that starts without the others cannot tell how much of its log is valid, and so has applied none of it.
 * @param {Status} status
 */
export function lacksData({ hasQuorum, header }) {
  return !hasQuorum && header.revision <= 0;
}

/** Stands in for a page that would take missing data for none. See main.js. */
export const noDataPage = {
  read: async () => null,
  /** @type {(data: null, site: { status: Status }) => unknown} */
  show: (data, { status }) => [
    heading("No data until a majority is back"),
    element("p", null, `Broker ${status.header.broker} has started without a majority of the brokers. `
      + "The site's data is stored, and appears here as soon as enough of them are running.")
  ]
};
