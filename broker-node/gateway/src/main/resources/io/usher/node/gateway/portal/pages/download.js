// The second way to a desktop: a file for the Remote Desktop program of the user's machine.
import { call } from "./api.js";
import { element } from "./dom.js";

export async function downloadRdpFile(resource, session) {
  const { file, bytes } = await call("rdp-file", { resource, session });
  // A gateway of an earlier release sends only the text.
  const content = bytes ? Uint8Array.from(atob(bytes), (byte) => byte.charCodeAt(0)) : file;
  const href = URL.createObjectURL(new Blob([content], { type: "application/x-rdp" }));
  element("a", { href, download: `${resource}.rdp` }).click();
}
