// The packets of an RDP server. Section numbers are those of MS-RDPBCGR.

export const IO_CHANNEL = 1003;
const SERVER_CHANNEL = 1002;
const USER_CHANNEL = 1020;
// PER counts user ids from here.
const FIRST_USER = 1001;
const SHARE_ID = 0x10000 + SERVER_CHANNEL;
const TLS = 1;

export const bytes = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
export const u16 = (...values) => values.flatMap((value) => [value & 0xff, value >> 8 & 0xff]);
export const u32 = (...values) => values.flatMap((value) => u16(value, value >> 16));
export const zeros = (count) => Buffer.alloc(count);
const bigEndian = (value) => u16(value).reverse();
const per = (body) => bytes(body.length < 0x80 ? [body.length] : bigEndian(0x8000 | body.length), body);
const ber = (tag, body) => bytes(tag, body.length < 0x80 ? [body.length] : [0x82, ...bigEndian(body.length)], body);
const block = (type, ...parts) => bytes(u16(type, 4 + bytes(...parts).length), ...parts);
const tpkt = (...parts) => bytes([3, 0], bigEndian(4 + bytes(...parts).length), ...parts);
const mcs = (...parts) => tpkt([2, 0xf0, 0x80], ...parts);

export const indication = (channel, ...parts) =>
  mcs([0x68], bigEndian(SERVER_CHANNEL - FIRST_USER), bigEndian(channel), [0x70], per(bytes(...parts)));
const shareControl = (type, ...parts) =>
  indication(IO_CHANNEL, u16(6 + bytes(...parts).length, type, SERVER_CHANNEL), ...parts);
const shareData = (type, body) => shareControl(0x17, u32(SHARE_ID), [0, 1], u16(4 + body.length), u32(type), body);

// 2.2.1.2
export const connectionConfirm = () => tpkt([14, 0xd0], zeros(5), [2, 0], u16(8), u32(TLS));

// 2.2.1.4
export function connectResponse(channels) {
  const core = block(0x0c01, u32(0x80004, TLS));
  const security = block(0x0c02, u32(0, 0));
  const network = block(0x0c03, u16(IO_CHANNEL, channels.length, ...channels), zeros(channels.length % 2 * 2));
  const conference = bytes([0x14, 0, 1, 1, 1, 0, 1, 0xc0, 0], "McDn", per(bytes(core, security, network)));
  const t124 = bytes([0, 5, 0, 20, 124, 0, 1], per(conference));
  const domain = bytes(...[[34], [3], [0], [1], [0], [1], [0, 0xff, 0xf8], [2]].map((integer) => ber([2], integer)));
  return mcs(ber([0x7f, 0x66], bytes(ber([10], [0]), ber([2], [0]), ber([0x30], domain), ber([4], t124))));
}

// 2.2.1.7 and 2.2.1.9
export const attachUserConfirm = () => mcs([0x2e, 0], bigEndian(USER_CHANNEL - FIRST_USER));
export const channelJoinConfirm = (channel) =>
  mcs([0x3e, 0], bigEndian(USER_CHANNEL - FIRST_USER), bigEndian(channel), bigEndian(channel));

// 2.2.1.12
const licensingError = (code, transition) =>
  indication(IO_CHANNEL, u32(0x80), [0xff, 3], u16(16), u32(code, transition), u16(4, 0));
export const validClient = () => licensingError(7, 2);
export const noLicenceServer = () => licensingError(6, 1);

// 2.2.1.13.1, without any codec.
export function demandActive({ width, height }) {
  const general = block(1, u16(1, 3, 0x200, 0, 0, 0x401, 0, 0, 0, 0));
  const bitmap = block(2, u16(32, 1, 1, 1, width, height, 0, 1, 1, 0, 1, 0));
  const capabilities = bytes(u16(2, 0), general, bitmap);
  return shareControl(0x11, u32(SHARE_ID), u16(4, capabilities.length), "RDP\0", capabilities, u32(0));
}

// 2.2.1.19 to 2.2.1.22
export const finalization = () => bytes(
  shareData(0x1f, u16(1, USER_CHANNEL)),
  shareData(0x14, u16(4, 0, 0, 0)),
  shareData(0x14, u16(2, USER_CHANNEL, SERVER_CHANNEL, 0)),
  shareData(0x28, u16(0, 0, 3, 4)));

// 2.2.2.3, 2.2.3.1, 2.2.5.1 and 2.2.10.1
export const ultimatum = () => mcs([0x21, 0x80]);
export const deactivateAll = () => shareControl(0x16, u32(SHARE_ID), u16(1), [0]);
export const errorInfo = (code) => shareData(0x2f, u32(code));
export const logonNotification = () => shareData(0x26, bytes(u32(2), zeros(576)));

export const undefinedPdu = () => shareData(0x7f, u32(0));

// 2.2.13.3.1
export function redirection(address) {
  const target = Buffer.from(`${address}\0`, "utf16le");
  return shareControl(10, u16(0), block(0x400, u32(0, 1, target.length), target));
}

// Each takes rows of [red, green, blue] from the bottom up, and returns bits per pixel, flags and data.
const COMPRESSED_WITHOUT_HEADER = 0x401;
export const CODECS = {
  raw: (rows) => [32, 0, rows.flat().flatMap((pixel) => [...pixel.toReversed(), 0xff])],
  // 2.2.9.1.1.3.1.2.4, with one colour image for each row.
  interleaved: (rows) => [24, COMPRESSED_WITHOUT_HEADER,
    rows.flatMap((row) => [0xf4, ...u16(row.length), ...row.flatMap((pixel) => pixel.toReversed())])],
  // MS-RDPEGDI 2.2.2.5.1, run-length encoded and without alpha.
  planar: (rows) => [32, COMPRESSED_WITHOUT_HEADER, [0x30, ...[0, 1, 2].flatMap((colour) => plane(rows, colour))]]
};

// Rows after the first are differences, with the sign in the lowest bit. Each segment has one value.
function plane(rows, colour) {
  return rows.flatMap((row, y) => row.flatMap((pixel, x) => {
    const [delta] = Int8Array.of(pixel[colour] - rows.at(y - 1)[x][colour]);
    return [0x10, y === 0 ? pixel[colour] : 2 * Math.abs(delta) - Number(delta < 0)];
  }));
}

// 2.2.9.1.2.1.2. The bitmap is padded with white to a multiple of four pixels.
export function bitmapUpdate({ left, top, width, height }, codec, colourAt) {
  const padded = Math.ceil(width / 4) * 4;
  const rows = Array.from({ length: height }, (row, y) =>
    Array.from({ length: padded }, (pixel, x) => x < width ? colourAt(left + x, top + y) : [0xff, 0xff, 0xff]));
  const [depth, flags, data] = codec(rows.reverse());
  const rectangle = u16(left, top, left + width - 1, top + height - 1);
  const update = bytes(u16(1, 1), rectangle, u16(padded, height, depth, flags, data.length), data);
  return bytes([0], bigEndian(0x8000 | 6 + update.length), [1], u16(update.length), update);
}
