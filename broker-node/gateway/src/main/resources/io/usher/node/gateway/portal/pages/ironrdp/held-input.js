/*
 * Releases the keys and mouse buttons that were down on the host when a connection ended.
 *
 * Defect: IronRDP starts each connection with nothing pressed, and drops the release of anything else.
 * Remove when it passes on every release.
 */

// A release that was sent this long before the end was noticed may not have arrived.
const UNCONFIRMED = 10_000;

// Fast-path input events: MS-RDPBCGR 2.2.8.1.2.2.
const KEY_RELEASE = 0x01;
const KEY_EXTENDED = 0x02;
const MOUSE = 0x20;
const EXTENDED_MOUSE = 0x40;
// Event and pointer flags, by MouseEvent.button.
const BUTTONS = [[MOUSE, 0x1000], [MOUSE, 0x4000], [MOUSE, 0x2000], [EXTENDED_MOUSE, 1], [EXTENDED_MOUSE, 2]];

/** The keys, or the buttons, of one page. */
class Presses {
  /** @type {Map<number, number>} when each was released; Infinity while it is down */
  #released = new Map();
  /** @type {Set<number>} */
  #stuck = new Set();

  /** @param {number} code */
  press(code) {
    this.#released.set(code, Infinity);
    this.#stuck.delete(code);
  }

  /** @param {number} code */
  release(code) {
    if (this.#released.get(code) === Infinity) {
      this.#released.set(code, performance.now());
    }
  }

  connectionEnded() {
    this.#released.forEach((time, code) => time > performance.now() - UNCONFIRMED && this.#stuck.add(code));
    this.#released.clear();
  }

  takeStuck() {
    const stuck = [...this.#stuck];
    this.#stuck.clear();
    stuck.forEach((code) => this.#released.set(code, performance.now()));
    return stuck;
  }
}

export class HeldInput {
  #keys = new Presses();
  #buttons = new Presses();
  #pointer = [0, 0];

  /**
   * Returns a replacement for the client's factory of input events, which records what passes through it.
   * @param {Record<string, (...values: number[]) => unknown>} factory
   */
  observe(factory) {
    /** @type {typeof factory} */
    const recorders = {
      keyPressed: (scancode) => this.#keys.press(scancode),
      keyReleased: (scancode) => this.#keys.release(scancode),
      mouseButtonPressed: (button) => button in BUTTONS && this.#buttons.press(button),
      mouseButtonReleased: (button) => this.#buttons.release(button),
      mouseMove: (x, y) => this.#pointer = [x, y]
    };
    const observed = Object.create(factory);
    for (const [name, record] of Object.entries(recorders)) {
      observed[name] = (/** @type {number[]} */ ...values) => {
        record(...values);
        return factory[name](...values);
      };
    }
    return observed;
  }

  connectionEnded() {
    this.#keys.connectionEnded();
    this.#buttons.connectionEnded();
  }

  /** Returns the packets that release what earlier connections may have left pressed. */
  takeReleases() {
    const keys = this.#keys.takeStuck().map((code) => [KEY_RELEASE | (code > 0xff ? KEY_EXTENDED : 0), code & 0xff]);
    const buttons = this.#buttons.takeStuck().map((button) => {
      const [event, flags] = BUTTONS[button];
      return [event, ...[flags, ...this.#pointer].flatMap((word) => [word & 0xff, word >> 8])];
    });
    // The header says: one event, and the length of the packet.
    return [...buttons, ...keys].map((event) => Uint8Array.of(1 << 2, 2 + event.length, ...event));
  }
}
