// The second way to a desktop: a file for the Remote Desktop program of the user's machine.
import { call } from "./api.js";
import { element } from "./dom.js";

export async function downloadRdpFile(resource, session) {
  const { file } = await call("rdp-file", { resource, session });
  const href = URL.createObjectURL(new Blob([file], { type: "application/x-rdp" }));
  element("a", { href, download: `${resource}.rdp` }).click();
}
