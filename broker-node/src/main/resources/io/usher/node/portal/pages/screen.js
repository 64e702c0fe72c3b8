// The RDP client: one connection after the other, drawn into one element.
import { pause } from "./api.js";
import { byId } from "./dom.js";
import { endOfNextSocket } from "./socket.js";
import { Backend, enableCredssp, init, outboundMessageSizeLimit } from "./rdp/iron-remote-desktop-rdp.js";
import "./rdp/iron-remote-desktop.js";

// The element sets its clipboard up after it has said that it is ready, and does not say when that is done.
const CLIPBOARD_SET_UP = 300;

// Desktops are unusable below this, and are scaled down instead. RDP takes no more than the largest side.
const SMALLEST = { width: 640, height: 480 };
const LARGEST_SIDE = 8_192;

// The connection that is on the screen, if any.
let shown;

export const client = await createClient();

async function createClient() {
  await init("WARN");
  const view = document.createElement("iron-remote-desktop");
  view.setAttribute("scale", "fit");
  view.setAttribute("flexcenter", "true");
  view.module = Backend;
  const ready = new Promise((resolve) => view.addEventListener("ready", resolve));
  byId("screen").append(view);
  const { detail } = await ready;
  await pause(CLIPBOARD_SET_UP);
  return detail.irgUserInteraction;
}

export function focusScreen() {
  byId("screen").firstElementChild.focus();
}

// The size of a desktop that fills the window. Hosts draw in steps of four pixels.
export function wantedSize() {
  const { clientWidth: width, clientHeight: height } = byId("stage");
  const zoom = Math.max(1, SMALLEST.width / width, SMALLEST.height / height);
  return {
    width: Math.min(LARGEST_SIDE, Math.floor(width * zoom / 4) * 4),
    height: Math.min(LARGEST_SIDE, Math.floor(height * zoom))
  };
}

/*
 * Shows a desktop until its connection ends, or until "interruption" resolves, and resolves with the reason. The
 * gateway puts in name and password, and chooses the host.
 */
export async function showDesktop({ launch, keyboard, size, onConnected, interruption }) {
  const address = new URL(`api/desktop?keyboard=${keyboard}`, location.href.replace(/^http/, "ws"));
  const config = client.configBuilder()
    .withUsername("user").withPassword("none").withDestination("host")
    .withProxyAddress(address.href).withAuthToken(launch).withDesktopSize(size)
    .withExtension(enableCredssp(false)).withExtension(outboundMessageSizeLimit(32_768))
    .build();
  const socketEnd = endOfNextSocket();
  const reason = await Promise.race([socketEnd, run(config, onConnected), interruption]);
  if (shown === config) {
    shown = undefined;
    client.shutdown();
  }
  return reason;
}

async function run(config, onConnected) {
  try {
    const session = await client.connect(config);
    shown = config;
    client.setVisibility(true);
    onConnected();
    await session.run().finally(() => {
      shown = shown === config ? undefined : shown;
      // The client hides the screen at the end of each connection, also of one that a later one has replaced.
      client.setVisibility(true);
    });
    return "host_closed";
  } catch (error) {
    console.warn("RDP:", error.backtrace?.() ?? error);
    // If the socket has ended, its reason comes first.
    await pause(1_000);
    return "protocol";
  }
}
