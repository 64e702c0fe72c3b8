// The server's side of printer redirection (MS-RDPEFS and MS-RDPEPC).
import assert from "node:assert/strict";
import { bytes, u16, u32, zeros } from "./packets.mjs";

const CORE = 0x4472;
const SERVER_ANNOUNCE = 0x496e;
const CLIENT_ID = 0x4343;
const CLIENT_NAME = 0x434e;
const SERVER_CAPABILITIES = 0x5350;
const CLIENT_CAPABILITIES = 0x4350;
const LOGGED_ON = 0x554c;
const DEVICE_LIST = 0x4441;
const DEVICE_REPLY = 0x6472;
const IO_REQUEST = 0x4952;
const IO_COMPLETION = 0x4943;
const [CREATE, CLOSE, WRITE] = [0, 2, 4];
const MAX_WRITE = 0x10000;

const VERSION_AND_ID = bytes(u16(1, 12), u32(7));
const GENERAL_CAPABILITY = bytes(u16(1, 44), u32(2, 2, 0), u16(1, 12), u32(0xffff, 0, 7, 0, 0, 0));
const CAPABILITIES = bytes(u16(2, 0), GENERAL_CAPABILITY, u16(2, 8), u32(1));

export class Spooler {
  #connection;
  #device;

  constructor(connection) {
    this.#connection = connection;
  }

  // Resolves with the driver of the client's printer, if it has one.
  async install() {
    this.#send(SERVER_ANNOUNCE, VERSION_AND_ID);
    await this.#receive(CLIENT_ID);
    await this.#receive(CLIENT_NAME);
    this.#send(SERVER_CAPABILITIES, CAPABILITIES);
    this.#send(CLIENT_ID, VERSION_AND_ID);
    await this.#receive(CLIENT_CAPABILITIES);
    this.#send(LOGGED_ON);
    // Answers come in order, so the one to this request shows that no device will follow.
    this.#send(SERVER_CAPABILITIES, CAPABILITIES);
    const list = await this.#receive(DEVICE_LIST, CLIENT_CAPABILITIES);
    if (list.readUInt16LE(2) !== DEVICE_LIST) {
      return undefined;
    }
    await this.#receive(CLIENT_CAPABILITIES);
    this.#device = list.readUInt32LE(12);
    this.#send(DEVICE_REPLY, u32(this.#device, 0));
    const driver = 52 + list.readUInt32LE(36);
    return list.toString("utf16le", driver, driver + list.readUInt32LE(40) - 2);
  }

  // Sends a job, and resolves with the function that completes it.
  async spool(document) {
    const file = (await this.#request(0, CREATE, zeros(32))).readUInt32LE(16);
    for (let at = 0; at < document.length; at += MAX_WRITE) {
      const part = document.subarray(at, at + MAX_WRITE);
      await this.#request(file, WRITE, bytes(u32(part.length), zeros(28), part));
    }
    return () => this.#request(file, CLOSE, zeros(32));
  }

  async #request(file, operation, body) {
    this.#send(IO_REQUEST, u32(this.#device, file, 0, operation, 0), body);
    const completion = await this.#receive(IO_COMPLETION);
    assert.equal(completion.readUInt32LE(12), 0, "NTSTATUS");
    return completion;
  }

  #send(type, ...parts) {
    this.#connection.sendOn("rdpdr", bytes(u16(CORE, type), ...parts));
  }

  async #receive(...types) {
    const message = await this.#connection.receiveOn("rdpdr");
    assert.ok(types.includes(message.readUInt16LE(2)), `unexpected message ${message.toString("hex")}`);
    return message;
  }
}
