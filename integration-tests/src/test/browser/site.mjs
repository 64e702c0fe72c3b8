// Prepares and examines a site without TLS beside the browser, through a broker's http.listen.
import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as pause } from "node:timers/promises";

const PATIENCE = 60_000;

// Asks for TLS, as the first packet of a client does.
const NEGOTIATION = [1, 0, 8, 0, 3, 0, 0, 0];

export class Site {
  constructor(address) {
    this.address = address;
  }

  // The answer to a call, or its error, which has a code.
  async attempt(method, request = {}) {
    const response = await fetch(`${this.address}usher.v1.${method}`,
      { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(request) });
    return response.json();
  }

  async call(method, request) {
    const answer = await this.attempt(method, request);
    if (answer.code) {
      throw new Error(`${method} failed: ${JSON.stringify(answer)}`);
    }
    return answer;
  }

  // Repeats a call until its answer meets a condition.
  async until(method, request, holds) {
    const end = Date.now() + PATIENCE;
    for (;;) {
      const answer = await this.call(method, request);
      if (holds(answer)) {
        return answer;
      }
      if (Date.now() > end) {
        throw new Error(`expected ${holds} of ${method}, found ${JSON.stringify(answer)}`);
      }
      await pause(100);
    }
  }

  // Logs a user on to a simulated host. The session is active until the returned socket or this script ends.
  async logOn(request) {
    const { assignment } = await this.call("SessionService/AssignSession",
      { ...request, formats: ["ANSWER_FORMAT_LOAD_BALANCE_INFO"] });
    const rest = [0xe0, 0, 0, 0, 0, 0, ...Buffer.from(`${assignment.loadBalanceInfo}\r\n`), ...NEGOTIATION];
    const [host, port] = assignment.endpoint.split(":");
    const socket = connect(Number(port), host);
    socket.write(Buffer.from([3, 0, (rest.length + 5) >> 8, rest.length + 5, rest.length, ...rest]));
    await once(socket, "data");
    socket.unref();
    return assignment;
  }
}
