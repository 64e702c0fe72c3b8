// An RDP server with TLS, written from MS-RDPBCGR. It takes a client as far as its Client Info; a story does the rest.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:net";
import { TLSSocket } from "node:tls";
import { until } from "../portal-steps.mjs";
import * as packets from "./packets.mjs";

const TPKT = 3;
const MCS = 7;
const CONNECT_INITIAL = 0x7f;
const ATTACH_USER = 0x28;
const JOIN_CHANNEL = 0x38;
const SEND_DATA = 0x64;
const CORE_DATA = 0xc001;
const NETWORK_DATA = 0xc003;
const FONT_LIST = 0x27;
const FRAME_ACKNOWLEDGE = 0x1e;
const MAX_CHUNK = 1600;

export class ScriptedHost {
  #server;
  #sockets = [];
  // Connections that have sent a Client Info, and that no story has taken yet.
  unanswered = [];

  // Resolves with the port.
  async listen({ cert, key }) {
    this.#server = createServer((socket) => {
      this.#sockets.push(socket.on("error", allowHangUp).setNoDelay());
      socket.once("data", () => {
        socket.write(packets.connectionConfirm());
        const secured = new TLSSocket(socket, { isServer: true, cert, key }).on("error", allowHangUp);
        const connection = new Connection(secured, () => this.unanswered.push(connection));
      });
    });
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return this.#server.address().port;
  }

  nextLogon() {
    return until("a client logs on", () => this.unanswered.shift());
  }

  close() {
    this.#server.close();
    this.#sockets.forEach((socket) => socket.destroy());
  }
}

// Probes and closed tabs leave at any point.
export function allowHangUp(error) {
  if (!["ECONNRESET", "EPIPE"].includes(error.code)) {
    throw error;
  }
}

class Connection {
  #socket;
  #onClientInfo;
  #held = Buffer.alloc(0);
  #channels = new Map();
  #received = [];
  #size;
  clientInfo;

  constructor(socket, onClientInfo) {
    this.#socket = socket.on("data", (data) => this.#split(data));
    this.#onClientInfo = onClientInfo;
  }

  send(...parts) {
    this.#socket.write(packets.bytes(...parts));
  }

  // Sends the last packets, and disconnects.
  end(...parts) {
    this.#socket.end(packets.bytes(...parts, packets.ultimatum()));
  }

  // Exchanges capabilities, and resolves with the client's limit of unacknowledged frames.
  async activate() {
    this.send(packets.demandActive(this.#size));
    const confirm = await this.#take(packets.IO_CHANNEL, "Confirm Active", (pdu) => pdu[2] === 0x13);
    await this.#take(packets.IO_CHANNEL, "Font List", (pdu) => pdu[14] === FONT_LIST);
    this.send(packets.finalization());
    return blocks(confirm.subarray(20 + confirm.readUInt16LE(12))).get(FRAME_ACKNOWLEDGE).readUInt32LE(4);
  }

  sendOn(name, message) {
    for (let at = 0; at < message.length; at += MAX_CHUNK) {
      const flags = (at === 0 ? 1 : 0) | (at + MAX_CHUNK >= message.length ? 2 : 0);
      const chunk = message.subarray(at, at + MAX_CHUNK);
      this.send(packets.indication(this.#channels.get(name), packets.u32(message.length, flags), chunk));
    }
  }

  // Resolves with the next message of a virtual channel, which must fit one chunk.
  async receiveOn(name) {
    const chunk = await this.#take(this.#channels.get(name), `message on ${name}`, () => true);
    assert.equal(chunk.readUInt32LE(0), chunk.length - 8);
    return chunk.subarray(8);
  }

  async #take(channel, what, matches) {
    const found = await until(`the client sends its ${what}`, () =>
      this.#received.find((each) => each.channel === channel && matches(each.payload)));
    this.#received = this.#received.filter((each) => each !== found);
    return found.payload;
  }

  #split(data) {
    this.#held = Buffer.concat([this.#held, data]);
    while (this.#held.length >= 4 && this.#held.length >= packetLength(this.#held)) {
      const packet = this.#held.subarray(0, packetLength(this.#held));
      this.#held = this.#held.subarray(packet.length);
      if (packet[0] === TPKT) {
        this.#answer(packet.subarray(MCS));
      }
    }
  }

  #answer(pdu) {
    if (pdu[0] === CONNECT_INITIAL) {
      this.#connect(blocks(pdu.subarray(pdu.indexOf("Duca") + 6)));
    } else if (pdu[0] === ATTACH_USER) {
      this.send(packets.attachUserConfirm());
    } else if (pdu[0] === JOIN_CHANNEL) {
      this.send(packets.channelJoinConfirm(pdu.readUInt16BE(3)));
    } else if (pdu[0] === SEND_DATA) {
      const payload = pdu.subarray(pdu[6] & 0x80 ? 8 : 7);
      if (this.clientInfo) {
        this.#received.push({ channel: pdu.readUInt16BE(3), payload });
      } else {
        this.clientInfo = readClientInfo(payload);
        this.#onClientInfo();
      }
    }
  }

  #connect(settings) {
    const [core, network] = [settings.get(CORE_DATA), settings.get(NETWORK_DATA)];
    this.#size = { width: core.readUInt16LE(8), height: core.readUInt16LE(10) };
    for (let at = 8; at < network.length; at += 12) {
      const [name] = network.toString("latin1", at, at + 8).split("\0");
      this.#channels.set(name, packets.IO_CHANNEL + 1 + this.#channels.size);
    }
    this.send(packets.connectResponse([...this.#channels.values()]));
  }
}

function packetLength(data) {
  const onFastPath = data[1] & 0x80 ? data.readUInt16BE(1) & 0x7fff : data[1];
  return data[0] === TPKT ? data.readUInt16BE(2) : onFastPath;
}

// Data blocks or capability sets, by type.
function blocks(data) {
  const found = new Map();
  for (let at = 0; at < data.length; at += data.readUInt16LE(at + 2)) {
    found.set(data.readUInt16LE(at), data.subarray(at, at + data.readUInt16LE(at + 2)));
  }
  return found;
}

// 2.2.1.11.1.1
function readClientInfo(info) {
  let at = 22;
  const take = (count) => info.subarray(at, at += count);
  const text = (count) => take(count).toString("utf16le").split("\0")[0];
  const number = () => take(2).readUInt16LE();
  const [, user] = [12, 14, 16, 18, 20].map((length) => text(info.readUInt16LE(length) + 2));
  const [family, address] = [number(), text(number())];
  // The client's directory.
  take(number());
  const timeZone = { bias: take(4).readInt32LE(), name: text(64) };
  return { user, family, address, timeZone, forbidsSound: Boolean(info.readUInt32LE(8) & 0x80000) };
}
