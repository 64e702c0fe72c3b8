/*
 * Acknowledges frames (MS-RDPRFX 2.2.3.1) no faster than the line carries them.
 *
 * Defect: IronRDP acknowledges each frame at once. The host then keeps several frames queued before a slow line, and
 * the echo of a key waits behind all of them.
 * Remove when IronRDP paces its acknowledgements, and graphics.js is gone.
 */
import { fourBytes, twoBytes } from "./bytes.js";
import { IO_CHANNEL } from "./packets.js";

/** A frame was queued if the page was idle before it for less than this share of the time that it took. */
const QUEUED = 0.1;
/** The host is then slowed down by this factor, so that the queue drains. */
const DRAIN = 1.5;
/** A longer transfer is an outage, and says little about the line. */
const MAX_INTERVAL = 1_000;
/** A host that sends more does not wait for acknowledgements. */
const MAX_WAITING = 8;

const DATA = 0x17;
const FRAME_ACKNOWLEDGE = 0x38;
const PDU_LENGTH = 22;
const LOW_PRIORITY = 1;

export class FrameAcks {
  #writer;
  /** @type {Iterable<number>} */
  #shareId = [0, 0, 0, 0];
  /** @type {number[]} */
  #waiting = [];
  #began = 0;
  #arrived = 0;
  #ended = -Infinity;
  #sent = -Infinity;
  #interval = 0;
  #timer = 0;

  /** @param {import("./packets.js").ChannelWriter} writer */
  constructor(writer) {
    this.#writer = writer;
  }

  /** @param {Uint8Array} shareId of the host's Demand Active, after which earlier frames no longer count */
  activate(shareId) {
    this.#shareId = shareId;
    this.#waiting = [];
  }

  frameBegan() {
    this.#began = this.#arrived = performance.now();
  }

  /** Called before drawing, during which the line can carry the next frame. */
  bitsArrived() {
    this.#arrived = performance.now();
  }

  /** @param {number} id */
  frameEnded(id) {
    const idle = this.#began - this.#ended;
    this.#ended = performance.now();
    const busy = this.#ended - this.#began;
    this.#interval = Math.min(idle < QUEUED * busy ? DRAIN * busy : this.#arrived - this.#began, MAX_INTERVAL);
    this.#waiting.push(id);
    this.#sendDue();
  }

  #sendDue() {
    clearTimeout(this.#timer);
    while (this.#waiting.length > 0) {
      const delay = this.#sent + this.#interval - performance.now();
      if (delay >= 1 && this.#waiting.length <= MAX_WAITING) {
        this.#timer = setTimeout(() => this.#sendDue(), delay);
        return;
      }
      const [id] = this.#waiting.splice(0, 1);
      this.#sent = performance.now();
      this.#writer.write(IO_CHANNEL, [...[PDU_LENGTH, DATA, this.#writer.user].flatMap(twoBytes), ...this.#shareId,
        0, LOW_PRIORITY, ...twoBytes(8), FRAME_ACKNOWLEDGE, 0, 0, 0, ...fourBytes(id)]);
    }
  }
}
