// One address for several gateways, as keepalived gives one: connections go to the first gateway that takes them.
import { once } from "node:events";
import { connect, createServer } from "node:net";

export async function movingAddress(ports) {
  const open = new Set();
  let old = [];
  let isCut = false;
  function pass(client, [port, ...others]) {
    const gateway = connect({ port, host: "127.0.0.1", noDelay: true });
    gateway.once("error", () => gateway.bytesWritten === 0 && others.length ? pass(client, others) : client.destroy());
    gateway.once("connect", () => {
      open.add([client, gateway]);
      client.pipe(gateway).pipe(client);
    });
  }
  const server = createServer({ noDelay: true }, (client) => {
    client.on("error", () => client.destroy());
    return isCut ? client.destroy() : pass(client, ports);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    port: server.address().port,
    // The network fails without a word: open connections carry nothing any more, and neither side is told.
    cut() {
      isCut = true;
      old = [...open];
      old.flat().forEach((end) => end.unpipe());
      old.forEach(([client]) => client.resume());
    },
    // Another machine has the address. It resets an old connection, but only when it gets a packet of that.
    move() {
      isCut = false;
      ports = [...ports.slice(1), ports[0]];
      old.forEach(([client]) => client.once("data", () => client.resetAndDestroy()));
    },
    closeOld() {
      old.flat().forEach((end) => end.destroy());
    },
    close() {
      open.forEach((ends) => ends.forEach((end) => end.destroy()));
      server.close();
    }
  };
}
