// Sends PDUs of the connection itself (MS-RDPBCGR 2.2.8.1.1.1), as if the RDP client did.
import { fourBytes, twoBytes } from "../bytes.js";
import { IO_CHANNEL } from "./packets.js";

const DATA = 0x17;
const HEADER = 18;
const LOW_PRIORITY = 1;
const [REFRESH_RECTANGLE, FRAME_ACKNOWLEDGE] = [0x21, 0x38];

export class Share {
  #writer;
  /** @type {Iterable<number>} from the host's Demand Active */
  id = [0, 0, 0, 0];

  /** @param {import("./packets.js").ChannelWriter} writer */
  constructor(writer) {
    this.#writer = writer;
  }

  /**
   * Defect: IronRDP acknowledges each frame of surface commands (MS-RDPRFX 2.2.3.1) at once.
   * Remove when it paces its acknowledgements, and graphics.js is gone.
   * @param {number} frame
   */
  acknowledge(frame) {
    this.#send(FRAME_ACKNOWLEDGE, fourBytes(frame));
  }

  /** @param {import("../pipeline/rectangles.js").Rectangle} area of the desktop, which the host is to draw again */
  refresh({ x, y, width, height }) {
    this.#send(REFRESH_RECTANGLE, [...fourBytes(1), ...[x, y, x + width - 1, y + height - 1].flatMap(twoBytes)]);
  }

  /**
   * @param {number} type
   * @param {number[]} body
   */
  #send(type, body) {
    this.#writer.write(IO_CHANNEL, [...[HEADER + body.length, DATA, this.#writer.user].flatMap(twoBytes), ...this.id,
      0, LOW_PRIORITY, ...twoBytes(4 + body.length), type, 0, 0, 0, ...body]);
  }
}
