// Calls of the API: JSON over HTTP, to the broker or the portal that this page came from.
import { CALLS, MESSAGES } from "./contract.js";
import { chosen } from "./address.js";
import { ANSWER_TIME, deadlineHeader, lossOf, reasonOf, violationsOf } from "./connect.js";

const PATIENCE = 10_000;
// Between two messages. A backup may have to wait for another one.
const STREAM_TIMEOUT = 60_000;

// A call that failed; the code is one of the Connect protocol, or "unreachable". The facts are the
// metadata of the error, by name.
export class Failure extends Error {
  constructor(code, message, facts = {}, details = []) {
    super(message);
    this.code = code;
    this.reason = reasonOf(details);
    this.violations = violationsOf(details);
    this.facts = facts;
  }
}

// Session storage ends with the tab, and no other page can read it.
export const token = {
  get: () => sessionStorage.getItem("token") ?? "",
  set: (text) => sessionStorage.setItem("token", text),
  forget: () => sessionStorage.removeItem("token")
};

// How far the clock of the broker is ahead of this one's, in milliseconds.
let ahead = 0;

// The time of the broker's clock: waiting times must not depend on the clock of this machine.
export function now() {
  return Date.now() + ahead;
}

// Reads the state of the asked broker, also without a primary. The answer has every field.
export async function ask(method, request = {}, timeout) {
  const unknown = Object.keys(request).filter((field) => !CALLS[method].includes(field));
  if (unknown.length > 0) {
    throw new Error(`${method} is not asked with ${unknown}: see contract.js`);
  }
  const fresh = CALLS[method].includes("consistency") ? { consistency: "READ_CONSISTENCY_STALE" } : {};
  return call(method, { ...request, ...fresh }, timeout);
}

// Null for an unknown or forgotten object, and for a text that only looks like an id, as 0042-12 does.
export function present(answer) {
  return answer.catch((failure) => {
    if (failure instanceof Failure && (failure.code === "not_found" || failure.code === "invalid_argument")) {
      return null;
    }
    throw failure;
  });
}

// Makes any call. Changes are made by dialog.js alone.
export async function call(method, request, timeout = PATIENCE) {
  const response = await send(method, request, AbortSignal.timeout(timeout + ANSWER_TIME), timeout);
  const date = Date.parse(response.headers.get("date"));
  if (date) {
    ahead = date - Date.now();
  }
  const answer = await response.json().catch(() => null);
  if (!answer) {
    throw new Failure("unreachable", `incomplete or invalid response (HTTP ${response.status})`);
  }
  if (!response.ok) {
    throw failureOf(answer, response.status);
  }
  return read(`${method.slice(method.indexOf("/") + 1)}Response`, answer);
}

// Yields the messages of a stream, which is a JSON text sequence. Whether it is complete shows in its last message.
export async function* stream(method) {
  const stop = new AbortController();
  const giveUp = () => stop.abort(new Error("the broker stopped sending"));
  let timer = setTimeout(giveUp, STREAM_TIMEOUT);
  try {
    const response = await send(method, {}, stop.signal);
    if (!response.ok) {
      throw failureOf(await response.json().catch(() => ({})), response.status);
    }
    for await (const json of jsonTexts(response)) {
      clearTimeout(timer);
      timer = setTimeout(giveUp, STREAM_TIMEOUT);
      if (json.code) {
        throw failureOf(json, response.status);
      }
      yield read(`${method.slice(method.indexOf("/") + 1)}Response`, json);
    }
  } catch (error) {
    throw error instanceof Failure ? error : new Failure("unreachable", `the connection broke: ${error.message}`);
  } finally {
    clearTimeout(timer);
    stop.abort();
  }
}

async function* jsonTexts(response) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const texts = (rest + chunk.value).split("\x1e");
    rest = texts.pop();
    yield* texts.filter(Boolean).map((text) => JSON.parse(text));
  }
  if (rest) {
    yield JSON.parse(rest);
  }
}

function failureOf({ code = "unknown", message, details = [] }, status) {
  const facts = details.find(({ debug }) => debug?.reason)?.debug.metadata;
  const faults = violationsOf(details).map(({ description }) => description);
  // The reason in brackets is for programs.
  const text = faults.join("; ") || message?.replace(/ \[[A-Z_]+]$/, "");
  return new Failure(code, text || `the broker returned HTTP ${status}`, facts, details);
}

async function send(method, request, signal, timeout) {
  const headers = { "content-type": "application/json", "connect-protocol-version": "1", ...deadlineHeader(timeout) };
  if (token.get()) {
    headers.authorization = `Bearer ${token.get()}`;
  }
  if (chosen().site) {
    headers["usher-site"] = chosen().site;
  }
  try {
    return await fetch(`usher.v1.${method}`, { method: "POST", headers, body: JSON.stringify(request), signal });
  } catch (error) {
    throw new Failure("unreachable", lossOf(error));
  }
}

// JSON may omit fields with their default value, and has long numbers as texts.
function read(message, json) {
  return Object.fromEntries(Object.entries(MESSAGES[message] ?? {}).map(([field, kind]) => [
    field,
    kind.endsWith("[]")
      ? (json?.[field] ?? []).map((one) => value(kind.slice(0, -2), one))
      : value(kind, json?.[field])
  ]));
}

function value(kind, json) {
  switch (kind) {
    case "text": return json ?? "";
    case "number": return Number(json ?? 0);
    case "flag": return json ?? false;
    case "time": return json ? Date.parse(json) : null;
    case "span": return json ? Number.parseFloat(json) : null;
    default: return read(kind, json);
  }
}
