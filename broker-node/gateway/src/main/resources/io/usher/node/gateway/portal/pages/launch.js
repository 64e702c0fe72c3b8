// Gets a seat from the gateway, and asks what has become of it. Both go on asking while gateway or brokers are away.
import { Refusal, call, pause } from "./api.js";
import { showProgress } from "./curtain.js";
import { text } from "./texts.js";

// Longer than a gateway waits for brokers or for a change in the queue.
const PATIENCE = 25_000;
const LONGEST_PAUSE = 5_000;
// Longer than a gateway takes to restart, or an address to move.
const LONG_AWAY = 30_000;

async function insist(name, request) {
  const begun = performance.now();
  for (let wait = 250; ; wait = Math.min(2 * wait, LONGEST_PAUSE)) {
    try {
      return await call(name, request, PATIENCE);
    } catch (error) {
      if (!(error instanceof Refusal && error.isTemporary)) {
        throw error;
      }
      const isGone = error.code === "unreachable" && performance.now() - begun > LONG_AWAY;
      showProgress(text("interrupted"), text(isGone ? "stillTrying" : "comingBack"));
      // By chance, so that the tabs of a whole office do not ask at the same moment.
      await pause(wait * (0.5 + Math.random()));
    }
  }
}

function showWait({ position, machine }, kind) {
  if (machine === "starting") {
    showProgress(text(kind === "application" ? "startingComputer" : "startingDesktop"), text("startingAdvice"));
  } else {
    showProgress(text("position", { position }), text(machine === "failed" ? "startFailed" : "waiting"));
  }
}

// Resolves with the launch and its session, after waiting in the queue if need be.
export async function obtainSeat(opening) {
  let answer = await insist("launch", opening.request());
  opening.describe(answer);
  const { kind } = answer;
  const leave = () => answer.place && fetch("api/leave-queue", {
    method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(answer), keepalive: true
  });
  addEventListener("pagehide", leave);
  try {
    while (answer.place) {
      showWait(answer, kind);
      answer = await insist("wait", answer);
    }
    opening.assigned(answer);
    return answer;
  } finally {
    removeEventListener("pagehide", leave);
  }
}

// The state of a launch, as soon as it is none of those that are passing, or when the time is up.
export async function settledState({ launch }, passing = [], milliseconds = 0) {
  let end;
  for (;;) {
    const { state } = await insist("launch-state", { launch });
    end ??= performance.now() + milliseconds;
    if (!passing.includes(state) || performance.now() >= end) {
      return state;
    }
    await pause(250);
  }
}
