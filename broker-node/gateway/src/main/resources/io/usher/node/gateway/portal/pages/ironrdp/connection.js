// Runs one connection after the other in the RDP client's element.
import { pause } from "../api.js";
import { awaitPicture, giveOwnLayer } from "../first-picture.js";
import { offerPrintout, refusePrintout } from "../printouts.js";
import { SessionHelper } from "../session-helper.js";
import { nextSocket } from "../socket.js";
import { play } from "../speaker.js";
import { provideSocket } from "./client-socket.js";
import { editConnectInitial } from "./connect-initial.js";
import { backend, client, clipboardSetUp, decoder, heldInput, view } from "./element.js";
import { HostStream } from "./host-stream.js";
import { attachInput, detachInput, resetInput } from "./input.js";
import { ironRdp } from "./library.js";
import { PRINTER_DRIVER, PRINTER_NAME, collectPrintJobs } from "./printer.js";
import { RemoteText } from "./remote-text.js";

/** @typedef {import("./library.js").Session} Session */
/** @typedef {import("./library.js").Size} Size */
/**
 * Also has the fields with which the gateway describes the host.
 * @typedef {object} Connection
 * @property {HTMLCanvasElement} canvas
 * @property {import("../files.js").Provider} files
 * @property {SessionHelper} helper
 * @property {RemoteText} text
 * @property {import("../pipeline/pipeline.js").Pipeline} [pipeline]
 * @property {Promise<void>} painted
 * @property {Promise<void>} clipboardReady
 * @property {AbortSignal} ended
 */
/**
 * @typedef {object} Request
 * @property {string} launch
 * @property {number} keyboard
 * @property {Size} size
 * @property {(connection: Connection) => void} onConnected
 * @property {Promise<string>} interruption
 * @property {() => boolean} [isReplaceable] see watchLiveness
 * @property {typeof import("../graphics-choice.js").choosePipeline} [choosePipeline]
 */

/** @type {object | undefined} the configuration of the connection that is on the screen */
let shown;
/** @type {Session | undefined} */
let session;

/*
 * Defect: the element passes its session only to the provider of file transfers.
 * Remove when "connect" returns it.
 */
class Files extends ironRdp.RdpFileTransferProvider {
  /** @param {Session} connected */
  setSession(connected) {
    super.setSession(connected);
    session = connected;
    attachInput(connected, backend);
  }
}

/**
 * Shows a desktop until its connection ends, or until "interruption" resolves.
 * @param {Request} request
 * @returns {Promise<string>} the reason
 */
export async function showDesktop(request) {
  const { launch, keyboard, size, onConnected, interruption, isReplaceable = () => false } = request;
  await clipboardSetUp;
  const end = new AbortController();
  const canvas = /** @type {HTMLCanvasElement} */ (view.shadowRoot?.querySelector("canvas"));
  const text = new RemoteText(ironRdp.Backend);
  const connection = { files: client.enableFileTransfer(new Files()), canvas, text, ended: end.signal };
  const onHost = (/** @type {object} */ host) => Object.assign(connection, host);
  const { socket, opened, ended } = nextSocket(keyboard, onHost, isReplaceable);
  /** @param {Uint8Array<ArrayBuffer>} packet */
  const send = (packet) => socket.readyState === socket.OPEN && socket.send(packet);
  /** @type {PromiseWithResolvers<void>} */
  const { promise: clipboardReady, resolve: onClipboardReady } = Promise.withResolvers();
  const stream = new HostStream({ send, play, onClipboardReady, canvas, decoder, text });
  const fallenBack = offerPipeline(socket, stream, connection, request);
  const malformed = provideSocket(socket, stream, end.signal);
  const config = configure(socket.url, launch, size, end.signal);
  // The client would find out by polling that its socket is open.
  const running = opened.then(() => run(config, () => {
    const painted = awaitPicture(canvas, end.signal);
    painted.then(() => end.signal.aborted || releaseStuckInput(send));
    giveOwnLayer(canvas, painted);
    const helper = new SessionHelper(stream.helperChannel, end.signal);
    onConnected({ ...connection, painted, clipboardReady, helper });
  }));
  const reason = await Promise.race(
    [ended, running.catch(protocolError), malformed.then(protocolError), fallenBack, interruption]);
  console.info("the connection has ended:", reason);
  // Before the shutdown, which would make an interrupted transfer look like a failed one.
  end.abort();
  heldInput.connectionEnded();
  shutDown(config);
  if (reason === "protocol") {
    // Defect: a running session that fails leaves its socket open. Remove when it closes it.
    socket.close();
  }
  return reason;
}

/**
 * Uses the graphics pipeline if host and browser can. Resolves if it fails, so that the page connects with less.
 * @param {WebSocket} socket
 * @param {HostStream} stream
 * @param {{ canvas: HTMLCanvasElement, text: RemoteText }} connection gets the pipeline
 * @param {Request} request
 * @returns {Promise<string>}
 */
function offerPipeline(socket, stream, connection, { choosePipeline }) {
  return new Promise((resolve) => editConnectInitial(socket, () => {
    const devices = choosePipeline?.(connection, socket, () => resolve("changed"));
    Object.assign(connection, { pipeline: devices && stream.startPipeline(devices) });
    return { usesPipeline: devices !== undefined, isLineSlow: devices?.isLineSlow };
  }));
}

/**
 * xrdp discards input until it has reached the desktop.
 * @param {(packet: Uint8Array<ArrayBuffer>) => unknown} send
 */
function releaseStuckInput(send) {
  resetInput();
  heldInput.takeReleases().forEach(send);
}

/**
 * The gateway puts in name and password, and chooses the host.
 * @type {(url: string, launch: string, size: Size, ended: AbortSignal) => object}
 */
function configure(url, launch, size, ended) {
  return client.configBuilder()
    .withUsername("user").withPassword("none").withDestination("host")
    .withProxyAddress(url).withAuthToken(launch).withDesktopSize(size)
    // See connect-initial.js.
    .withExtension(ironRdp.displayControl(true))
    .withExtension(ironRdp.enableCredssp(false)).withExtension(ironRdp.outboundMessageSizeLimit(32_768))
    .withExtension(ironRdp.printerName(PRINTER_NAME)).withExtension(ironRdp.printerDriverName(PRINTER_DRIVER))
    .withExtension(ironRdp.printJobStreamCallbacks(collectPrintJobs(ended, offerPrintout, refusePrintout)))
    .build();
}

/** @type {(config: object, onConnected: () => void) => Promise<string>} */
async function run(config, onConnected) {
  const connected = await client.connect(config);
  shown = config;
  client.setVisibility(true);
  onConnected();
  await connected.run().finally(() => {
    shown = shown === config ? undefined : shown;
    // Defect: the element hides the screen at the end of each connection, also of one that a later one has replaced.
    // Remove when it does so only for the latest.
    client.setVisibility(true);
  });
  return "host_closed";
}

/** @param {unknown} error */
async function protocolError(error) {
  console.warn("RDP:", /** @type {{ backtrace?(): string }} */ (error).backtrace?.() ?? error);
  // If the socket has ended, its reason comes first.
  await pause(1_000);
  return "protocol";
}

/** @param {object} config */
function shutDown(config) {
  if (session) {
    detachInput(session);
  }
  if (shown === config) {
    shown = undefined;
    client.shutdown();
  }
}
