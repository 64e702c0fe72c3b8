// Keeps the selected view after the # of the address, so that it can be linked, and the browser's back button works.
// Browsers never send that part of an address.

const KEYS = ["site", "view", "pool", "page", "named", "only", "order", "lowest", "find", "decision", "trial", "days"];

// The selected view; texts that are empty where nothing is selected.
export function chosen() {
  const parts = new URLSearchParams(location.hash.slice(1));
  return Object.fromEntries(KEYS.map((key) => [key, parts.get(key) ?? ""]));
}

// Returns the link to another view of the same site, since brokers may serve several.
export function link(changes) {
  const parts = new URLSearchParams();
  for (const [key, value] of Object.entries({ site: chosen().site, ...changes })) {
    if (value) {
      parts.set(key, value);
    }
  }
  return `#${parts}`;
}

// Whether a gateway's portal serves this page, which has signed the person in; otherwise a broker does.
export function isInPortal() {
  return location.pathname.startsWith("/console/");
}
