// The client's side of dynamic virtual channels (MS-RDPEDYC).
import { Reader, expect, fourBytes, join, twoBytes } from "../bytes.js";

/**
 * @typedef {object} Channel
 * @property {(...messages: ArrayLike<number>[]) => void} send each of at most MAX_SENT_BYTES
 * @property {() => void} close
 * @property {AbortSignal} closed
 */
/** @typedef {(message: Reader, began: number) => void} Receiver also gets the time of the first fragment */
/** @typedef {(channel: Channel) => Receiver} Service */
/**
 * @typedef {object} OpenChannel
 * @property {string} name
 * @property {AbortController} end
 * @property {Receiver} receive
 * @property {{ bytes: Uint8Array, length: number, began: number }} [incomplete]
 */

/** What fits one PDU. The gateway passes no message in fragments. */
export const MAX_SENT_BYTES = 1590;
/** As much as a screen of 3840 by 2160 pixels without any compression. */
const MAX_RECEIVED_BYTES = 32 << 20;

const [CREATE, DATA_FIRST, DATA, CLOSE, CAPABILITIES] = [1, 2, 3, 4, 5];
/** The last one without compression. */
const VERSION = 2;
const FOUR_BYTE_ID = 2;
const NO_LISTENER = 0xc0000001;

/** @param {Uint8Array} pdu the first that a host has sent on a static channel */
export function startsDynamicChannels(pdu) {
  return pdu[0] >> 4 === CAPABILITIES && pdu[1] === 0;
}

export class DynamicChannels {
  #send;
  #services;
  /** @type {Map<number, OpenChannel>} at most one for each service */
  #open = new Map();

  /**
   * @param {(pdus: Uint8Array[]) => void} send
   * @param {Map<string, Service>} services by the name of their channel
   */
  constructor(send, services) {
    this.#send = send;
    this.#services = services;
  }

  /**
   * @param {Uint8Array} pdu
   * @throws {RangeError} if it is malformed
   */
  receive(pdu) {
    const input = new Reader(pdu);
    const header = input.u8();
    const command = header >> 4;
    if (command === CAPABILITIES) {
      this.#send([join([[CAPABILITIES << 4, 0], twoBytes(Math.min(input.skip(1).u16(), VERSION))])]);
      return;
    }
    expect([CREATE, DATA_FIRST, DATA, CLOSE].includes(command), `a known command of a dynamic channel, not ${command}`);
    const id = readNumber(input, header);
    const channel = this.#open.get(id);
    if (command === CREATE) {
      this.#create(id, new TextDecoder().decode(input.take(input.remaining - 1)));
    } else if (command === CLOSE) {
      this.#close(id);
    } else if (channel) {
      if (command === DATA_FIRST) {
        const length = readNumber(input, header >> 2);
        expect(length <= MAX_RECEIVED_BYTES, `a message of at most ${MAX_RECEIVED_BYTES} bytes`);
        channel.incomplete = { bytes: new Uint8Array(length), length: 0, began: performance.now() };
      }
      deliver(channel, input);
    }
  }

  /** Ends all services, without a word to the host. */
  stop() {
    this.#open.forEach(({ end }) => end.abort());
    this.#open.clear();
  }

  /**
   * @param {number} id
   * @param {string} name
   */
  #create(id, name) {
    this.#open.forEach((other, otherId) => (otherId === id || other.name === name) && this.#close(otherId));
    const service = this.#services.get(name);
    this.#send([pduOf(CREATE, id, fourBytes(service ? 0 : NO_LISTENER))]);
    if (service) {
      const end = new AbortController();
      const closed = end.signal;
      const receive = service({
        send: (...messages) => closed.aborted || this.#send(messages.map((message) => pduOf(DATA, id, message))),
        close: () => closed.aborted || this.#close(id),
        closed
      });
      this.#open.set(id, { name, end, receive });
    }
  }

  /** @param {number} id */
  #close(id) {
    this.#open.get(id)?.end.abort();
    if (this.#open.delete(id)) {
      this.#send([pduOf(CLOSE, id, [])]);
    }
  }
}

/** @type {(channel: OpenChannel, input: Reader) => void} */
function deliver(channel, input) {
  const message = channel.incomplete;
  if (!message) {
    channel.receive(input, performance.now());
    return;
  }
  expect(message.length + input.remaining <= message.bytes.length, "fragments that fit their message");
  const fragment = input.take(input.remaining);
  message.bytes.set(fragment, message.length);
  message.length += fragment.length;
  if (message.length === message.bytes.length) {
    channel.incomplete = undefined;
    channel.receive(new Reader(message.bytes), message.began);
  }
}

/** @type {(input: Reader, size: number) => number} the last two bits of "size" say whether it has 1, 2 or 4 bytes */
function readNumber(input, size) {
  if ((size & 3) === 0) {
    return input.u8();
  }
  return (size & 3) === 1 ? input.u16() : input.u32();
}

/** @type {(command: number, id: number, body: ArrayLike<number>) => Uint8Array} */
function pduOf(command, id, body) {
  return join([[command << 4 | FOUR_BYTE_ID], fourBytes(id), body]);
}
