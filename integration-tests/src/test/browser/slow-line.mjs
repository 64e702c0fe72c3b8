// A line with a rate and a round trip before a port on loopback. It loses nothing, and has no slow start.
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { setTimeout as pause } from "node:timers/promises";

// What arrives at once: a few packets.
const PIECE = 4_096;

// Resolves with the port at its near end.
export async function slowLine(port, { megabits, roundTrip }) {
  // All connections share each direction.
  const [up, down] = [{ freeAt: 0 }, { freeAt: 0 }];
  function carry(from, to, direction, opensAt) {
    let last = Promise.resolve();
    function later(bytes, action) {
      direction.freeAt = Math.max(direction.freeAt, performance.now()) + bytes * 8 / megabits / 1_000;
      const due = Math.max(direction.freeAt, opensAt) + roundTrip / 2;
      last = last.then(() => due > performance.now() && pause(Math.max(0, due - performance.now()))).then(action);
    }
    from.on("data", (bytes) => {
      for (let at = 0; at < bytes.length; at += PIECE) {
        const piece = bytes.subarray(at, at + PIECE);
        later(piece.length, () => to.write(piece));
      }
    });
    from.on("close", () => later(0, () => to.end()));
    from.on("error", () => to.destroy());
  }
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ port, host: "127.0.0.1", noDelay: true });
    // The handshake of TCP.
    carry(near, far, up, performance.now() + roundTrip);
    carry(far, near, down, 0);
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return server.address().port;
}
