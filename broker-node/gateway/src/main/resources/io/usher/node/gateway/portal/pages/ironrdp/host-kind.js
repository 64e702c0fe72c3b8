/*
 * Tells from a host's capabilities which text it can take, since RDP has no field for a server's name or version.
 *
 * Defect: xrdp 0.9 and 0.10.1, and GNOME 48, announce Unicode key events, but drop characters that the keyboard layout
 * lacks. xrdp 0.9 also changes clipboard text, see helper-clipboard.js.
 * Remove when no supported host does either.
 */

/** @typedef {"xrdp-0.9" | "xrdp" | "gnome" | "other"} HostKind */

/** The GUID of xrdp's own JPEG codec, which it always lists. */
const XRDP_CODEC = [0xe6, 0x4c, 0xaf, 0x1b, 0xed, 0x9e, 0x0c, 0x43, 0x86, 0x9a, 0xcb, 0x8b, 0x37, 0xb6, 0x62, 0x37];
/** Type and length of the Large Pointer capability set, which xrdp has since 0.10. */
const LARGE_POINTER = [0x1b, 0, 6, 0];
/** Type and length of the General capability set, and the system that gnome-remote-desktop names: a pseudo X server. */
const GNOME_SYSTEM = [1, 0, 24, 0, 4, 0, 8, 0];

/**
 * @param {Uint8Array} pdu the host's Demand Active PDU
 * @returns {HostKind}
 */
export function hostKind(pdu) {
  /** @param {number[]} bytes */
  const has = (bytes) => pdu.some((first, start) => bytes.every((byte, at) => pdu[start + at] === byte));
  if (!has(XRDP_CODEC)) {
    return has(GNOME_SYSTEM) ? "gnome" : "other";
  }
  return has(LARGE_POINTER) ? "xrdp" : "xrdp-0.9";
}
