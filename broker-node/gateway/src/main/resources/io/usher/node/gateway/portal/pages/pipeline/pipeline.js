/*
 * What runs on RDP's dynamic channels: the graphics pipeline, display control and the microphone. The modules of this
 * folder know neither the page nor IronRDP, whose web client has none of that. Remove them when it has.
 */
import { AUDIO_INPUT, AudioInput } from "./audio-input.js";
import { DISPLAY_CONTROL, monitorLayout } from "./display-control.js";
import { DynamicChannels } from "./dynamic-channels.js";
import { GRAPHICS, GraphicsChannel } from "./graphics-channel.js";
import { Painter } from "./painter.js";

/** @typedef {import("./dynamic-channels.js").Service} Service */
/** @typedef {import("./rectangles.js").Size} Size */
/**
 * @typedef {object} Devices
 * @property {import("./painter.js").Monitors} monitors
 * @property {import("./remotefx.js").RemoteFxDecoder} decoder
 * @property {boolean} withVideo whether to offer H.264
 * @property {(area: import("./rectangles.js").Rectangle) => void} refresh asks the host to draw it again
 * @property {(isSlow: boolean) => void} onLineMeasured is called only with H.264
 * @property {import("./audio-input.js").Recorder} [record]
 * @property {() => boolean} [replace] is asked before a monitor goes; true if a new connection does that instead
 * @property {(error: unknown) => void} onFailure gets a VideoError, or a RangeError for what the host must not send
 */

/** The dynamic channels of one connection. */
export class Pipeline {
  #channels;
  #onFailure;
  #replace;
  #isStopped = false;
  #monitorCount = 1;
  /** @type {Painter | undefined} */
  #painter;
  /** @type {import("./dynamic-channels.js").Channel | undefined} */
  #display;
  /** @type {string | undefined} */
  #requested;

  /**
   * @param {(pdus: Uint8Array[]) => void} send
   * @param {Devices} devices
   */
  constructor(send, devices) {
    const { record } = devices;
    /** @type {Map<string, Service>} */
    const services = new Map([[GRAPHICS, this.#graphics(devices)], [DISPLAY_CONTROL, this.#displayControl()]]);
    if (record) {
      services.set(AUDIO_INPUT, (channel) => {
        const input = new AudioInput(channel, record);
        return (message) => input.receive(message);
      });
    }
    this.#channels = new DynamicChannels(send, services);
    this.#onFailure = devices.onFailure;
    this.#replace = devices.replace;
  }

  /** @param {Uint8Array} pdu of the static channel "drdynvc" */
  receive(pdu) {
    try {
      if (!this.#isStopped) {
        this.#channels.receive(pdu);
      }
    } catch (error) {
      this.#fail(error);
    }
  }

  /**
   * Asks the host for these monitors, side by side. Returns false if it takes no such requests.
   * @param {Size[]} sizes
   */
  arrange(sizes) {
    if (!this.#display || this.#display.closed.aborted) {
      return false;
    }
    if (sizes.length < this.#monitorCount && this.#replace?.()) {
      return true;
    }
    this.#monitorCount = sizes.length;
    const [wanted, shown] = [sizes, this.#painter?.layout].map((layout) => JSON.stringify(layout));
    // An earlier request may still be under way, or have come before the host was ready for it.
    if (wanted !== shown || wanted !== (this.#requested ?? shown)) {
      this.#requested = wanted;
      this.#display.send(monitorLayout(sizes));
    }
    return true;
  }

  /** Draws and records no more. */
  stop() {
    this.#isStopped = true;
    this.#channels.stop();
  }

  /** @param {unknown} error */
  #fail(error) {
    this.stop();
    this.#onFailure(error);
  }

  /** @type {(devices: Devices) => Service} */
  #graphics(devices) {
    return (channel) => {
      this.#painter = new Painter(devices);
      const onFailure = (/** @type {unknown} */ error) => this.#fail(error);
      const graphics = new GraphicsChannel(channel, this.#painter, { ...devices, onFailure });
      return (message, began) => graphics.receive(message, began);
    };
  }

  /** @type {() => Service} the host's only message says that it is ready */
  #displayControl() {
    return (channel) => () => {
      this.#display = channel;
    };
  }
}
