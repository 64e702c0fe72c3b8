// The second way to a desktop: a file for the Remote Desktop program of the user's machine.
import { call } from "./api.js";
import { element } from "./dom.js";

export async function downloadRdpFile(resource, session) {
  const { bytes } = await call("rdp-file", { resource, session });
  const content = Uint8Array.from(atob(bytes), (byte) => byte.charCodeAt(0));
  const href = URL.createObjectURL(new Blob([content], { type: "application/x-rdp" }));
  element("a", { href, download: `${resource}.rdp` }).click();
}
