// A host's side of the dynamic channels, and as much of a browser as the graphics pipeline needs.
import { Pipeline } from "./pipeline/pipeline.js";
import { block, decoder, long, newCanvas, words } from "./rdp-fixtures.js";

export const [GRAPHICS, DISPLAY, AUDIO] = [1, 2, 3];
const NAMES = ["", "Microsoft::Windows::RDS::Graphics", "Microsoft::Windows::RDS::DisplayControl", "AUDIO_INPUT"];
export const [PLANAR, AVC420] = [10, 11];

export const longs = (...values) => values.flatMap(long);
export const create = (id, name = NAMES[id]) => [0x10, id, ...Buffer.from(name), 0];
export const data = (id, message) => [0x30, id, ...message];
export const command = (type, body) => [...words(type, 0), ...long(8 + body.length), ...body];
export const graphics = (...commands) => data(GRAPHICS, [0xe0, 4, ...commands.flat()]);
export const surface = (id, width, height, x = 0) =>
  [...command(9, [...words(id, width, height), 0x20]), ...command(15, [...words(id, 0), ...longs(x, 0)])];
export const bitmap = (id, codec, edges, bytes) =>
  command(1, [...words(id, codec), 0x20, ...words(...edges), ...long(bytes.length), ...bytes]);
export const fill = (id, [red, green, blue], edges) =>
  command(4, [...words(id), blue, green, red, 0, ...words(1, ...edges)]);
export const video = (edges, bytes = [0, 0, 1]) => [...long(1), ...words(...edges), 23, 100, ...bytes];
export const inFrame = (id, ...commands) =>
  [...command(11, longs(0, id)), ...commands.flat(), ...command(12, long(id))];

// MS-RDPEGFX 2.2.4.2.1.5. Each component has its own entry in the table.
export function progressive(rectangles, tiles, { isExtrapolated = true, table = Array(15).fill(0x66) } = {}) {
  const bytes = tiles.flatMap(({ column, row, components, isDifference }) => block(0xccc5, [0, 1, 2,
    ...words(column, row), Number(isDifference), ...words(...components.map(({ length }) => length), 0),
    ...components.flat()]));
  const region = block(0xccc4, [64, ...words(rectangles.length), 3, 0, Number(isExtrapolated), ...words(tiles.length),
    ...long(bytes.length), ...words(...rectangles.flat()), ...table, ...bytes]);
  return command(2, [...words(0, 9), ...long(0), 0x20, ...long(region.length), ...region]);
}

function newContext(width, height) {
  // The pipeline's own limit is far higher, but a test's memory is not.
  const context = newCanvas(Math.min(width, 256), Math.min(height, 256));
  const paint = ([left, top, columns, rows], colorAt) => {
    for (let y = top; y < Math.min(top + rows, context.height); y++) {
      for (let x = left; x < Math.min(left + columns, context.width); x++) {
        context.data.set(colorAt(x, y), 4 * (y * context.width + x));
      }
    }
  };
  const pixelOf = (source, x, y) => source.data.subarray(4 * (y * source.width + x), 4 * (y * source.width + x + 1));
  let [path, clip] = [[], undefined];
  return Object.assign(context, {
    canvas: context, save() {}, restore: () => clip = undefined, beginPath: () => path = [], clip: () => clip = path,
    rect: (...rectangle) => path.push(rectangle),
    fillRect: (...rectangle) => paint(rectangle, () => [...context.fillStyle.match(/\d+/g), 255]),
    drawImage: (source) => (clip ?? [[0, 0, width, height]]).forEach((rectangle) =>
      paint(rectangle, (x, y) => source.color ?? pixelOf(source, x, y))),
    getImageData(left, top, columns, rows) {
      const copy = newCanvas(Math.min(columns, 256), Math.min(rows, 256));
      copy.putImageData(context, -left, -top, left, top, copy.width, copy.height);
      return Object.assign(copy, { width: columns, height: rows });
    }
  });
}

globalThis.OffscreenCanvas = function (width, height) {
  return newContext(width, height);
};
globalThis.EncodedVideoChunk = Object;
globalThis.VideoFrame = function (picture) {
  return picture;
};

// The test says when a picture is decoded, and what its color is.
export const videoDecoders = [];
globalThis.VideoDecoder = class {
  constructor({ output, error }) {
    const finish = (color) => output({ color: [...color, 255], codedWidth: 64, codedHeight: 64, close() {} });
    Object.assign(this, { error, finish });
    videoDecoders.push(this);
  }

  configure() {}

  decode() {}

  close() {
    this.state = "closed";
  }
};

export const settle = () => new Promise(setImmediate);

// "receive" takes PDUs of the host, and resolves with those of the client.
export function newPipeline(devices = {}) {
  const [sent, failures, screens] = [[], [], new Map()];
  const monitors = ({ x, width, height }) => screens.set(x, newContext(width, height)).get(x);
  const pipeline = new Pipeline((pdus) => sent.push(...pdus.map((pdu) => [...pdu])),
    { monitors, decoder, refresh() {}, onFailure: (error) => failures.push(String(error)), ...devices });
  async function receive(...pdus) {
    pdus.forEach((pdu) => pipeline.receive(Uint8Array.from(pdu)));
    await settle();
    return sent.splice(0);
  }
  return { pipeline, receive, failures, screens };
}

export const answer = (type, id, body = []) => [type << 4 | 2, ...long(id), ...body];
