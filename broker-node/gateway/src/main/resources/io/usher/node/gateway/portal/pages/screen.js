// The RDP client: one connection after the other, drawn into one element.
import { pause } from "./api.js";
import { byId } from "./dom.js";
import { awaitPicture } from "./first-picture.js";
import { HeldInput } from "./held-input.js";
import { nextSocket } from "./socket.js";
import {
  Backend, RdpFileTransferProvider, enableCredssp, init, outboundMessageSizeLimit, printJobStreamCallbacks
} from "./rdp/iron-remote-desktop-rdp.js";
import "./rdp/iron-remote-desktop.js";

// Enough for a browser without a permission for the clipboard, in which the element tries to read it instead.
const CLIPBOARD_SET_UP = 300;

// Desktops are unusable below this, and are scaled down instead. RDP takes no more than the largest side.
const SMALLEST = { width: 640, height: 480 };
const LARGEST_SIDE = 8_192;

// The connection that is on the screen, if any.
let shown;
let session;

// The only way to the session that the client offers.
class Files extends RdpFileTransferProvider {
  setSession(connected) {
    super.setSession(connected);
    session = connected;
  }
}

const heldInput = new HeldInput();
const loaded = init("WARN");
const view = document.createElement("iron-remote-desktop");
// Reading the clipboard without permission would make the browser ask a question that nothing explains.
export const followsClipboard = await clipboardPermission() === "granted";
export const client = await createClient();
const clipboardSetUp = awaitClipboardSetUp();
await loaded;

function clipboardPermission() {
  return navigator.permissions?.query({ name: "clipboard-read" }).then(({ state }) => state, () => undefined);
}

/*
 * After it has said that it is ready, the element asks for the clipboard's permission, and sets the clipboard up
 * without saying when. A connection that starts earlier has no clipboard. Browsers answer such questions in order.
 */
async function awaitClipboardSetUp() {
  await pause(0);
  await pause(await clipboardPermission() ? 0 : CLIPBOARD_SET_UP);
}

async function createClient() {
  view.setAttribute("scale", "fit");
  view.setAttribute("flexcenter", "true");
  view.module = { ...Backend, DeviceEvent: heldInput.observe(Backend.DeviceEvent) };
  const ready = new Promise((resolve) => view.addEventListener("ready", ({ detail }) => {
    detail.irgUserInteraction.setEnableAutoClipboard(followsClipboard);
    resolve(detail.irgUserInteraction);
  }));
  byId("screen").append(view);
  return ready;
}

export function focusScreen() {
  view.focus();
}

// A hidden screen cannot take the focus, and the client shows it only after the task in which it has connected.
export function focusNewScreen() {
  setTimeout(focusScreen);
}

export function hasFocus() {
  return document.activeElement === view;
}

// Presses keys together, named as in KeyboardEvent.code. The client takes keys only while it has the focus.
export function press(codes) {
  const focused = document.activeElement;
  view.focus();
  codes.forEach((code) => dispatchEvent(new KeyboardEvent("keydown", { code })));
  codes.toReversed().forEach((code) => dispatchEvent(new KeyboardEvent("keyup", { code })));
  focused.focus();
}

export async function setClipboard(text) {
  const data = new Backend.ClipboardData();
  data.addText("text/plain", text);
  await session?.onClipboardPaste(data);
}

/*
 * The size of a desktop that fills the window. Hosts draw in steps of four pixels. xrdp 0.9 cannot be told a scale, so
 * the screen's own pixels make everything smaller, and are used only if the user asks.
 */
export function wantedSize() {
  const { clientWidth: width, clientHeight: height } = byId("stage");
  const density = byId("full-resolution").checked ? devicePixelRatio : 1;
  const zoom = Math.max(density, SMALLEST.width / width, SMALLEST.height / height);
  // Smoothing blurs a picture whose pixels fit those of the screen.
  view.style.imageRendering = Number.isInteger(devicePixelRatio / zoom) ? "pixelated" : "";
  return {
    width: Math.min(LARGEST_SIDE, Math.floor(width * zoom / 4) * 4),
    height: Math.min(LARGEST_SIDE, Math.floor(height * zoom))
  };
}

/*
 * Shows a desktop until its connection ends, or until "interruption" resolves, and resolves with the reason. The
 * gateway puts in name and password, and chooses the host.
 */
export async function showDesktop({ launch, keyboard, size, onConnected, interruption, isReplaceable = () => false }) {
  await clipboardSetUp;
  const connection = { files: client.enableFileTransfer(new Files()), canvas: view.shadowRoot.querySelector("canvas") };
  const socket = nextSocket(keyboard, (host) => Object.assign(connection, host), isReplaceable);
  const config = client.configBuilder()
    .withUsername("user").withPassword("none").withDestination("host")
    .withProxyAddress(socket.url).withAuthToken(launch).withDesktopSize(size)
    .withExtension(enableCredssp(false)).withExtension(outboundMessageSizeLimit(32_768))
    // For sound: see sound-channel.js.
    .withExtension(printJobStreamCallbacks({ onJobData() {}, onJobComplete() {} }))
    .build();
  const ended = new AbortController();
  // The client would find out by polling that its socket is open.
  const running = socket.opened.then(() => run(config, () => {
    const painted = awaitPicture(connection.canvas, ended.signal);
    // xrdp discards input until it has reached the desktop.
    painted.then(() => ended.signal.aborted || heldInput.takeReleases().forEach(socket.send));
    onConnected({ ...connection, painted, ended: ended.signal, clipboardReady: socket.clipboardReady });
  }));
  const reason = await Promise.race([socket.ended, running, interruption]);
  // Before the shutdown, which would make an interrupted transfer look like a failed one.
  ended.abort();
  heldInput.connectionEnded();
  if (session) {
    // The element goes on passing input to a session that has ended, which would throw.
    session.applyInputs = session.releaseAllInputs = session.synchronizeLockKeys = () => {};
  }
  if (shown === config) {
    shown = undefined;
    client.shutdown();
  }
  return reason;
}

async function run(config, onConnected) {
  try {
    const connected = await client.connect(config);
    shown = config;
    client.setVisibility(true);
    onConnected();
    await connected.run().finally(() => {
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
