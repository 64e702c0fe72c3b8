// Gets a seat from the gateway, and asks what has become of it. Both go on asking while gateway or brokers are away.
import { call, pause } from "./api.js";
import { showProgress } from "./curtain.js";
import { retry } from "./retry.js";
import { text } from "./texts.js";
import { watchedCall } from "./watched-call.js";

// Longer than a gateway waits for brokers or for a change in the queue.
const PATIENCE = 25_000;
// Behind a load balancer, a pooled connection to a dead gateway never answers. Later attempts wait longer.
const FIRST_READ_TIMEOUT = 3_000;
// Longer than a gateway takes to restart, or an address to move.
const LONG_AWAY = 30_000;
const MAX_AWAY = 3_600_000;
const UNKNOWN_POSITION = -1;

function insist(attempt) {
  return retry(attempt, ({ code }, elapsed) => {
    const isGone = code === "unreachable" && elapsed > LONG_AWAY;
    showProgress(text("interrupted"), text(isGone ? "stillTrying" : "comingBack"));
    return elapsed < MAX_AWAY;
  });
}

function showWait({ position, machine }, kind) {
  if (machine === "starting") {
    showProgress(text(kind === "application" ? "startingComputer" : "startingDesktop"), text("startingAdvice"));
  } else if (machine === "creating") {
    showProgress(text(kind === "application" ? "creatingComputer" : "creatingDesktop"), text("startingAdvice"));
  } else {
    const advice = { failed: "startFailed", unhealthy: "waitingForRepair" }[machine] ?? "waiting";
    showProgress(text("position", { position }), text(advice));
  }
}

// Resolves with the launch and its session, after waiting in the queue if need be.
export async function obtainSeat(opening) {
  let answer = await insist(() => call("launch", opening.request(), PATIENCE));
  opening.describe(answer);
  const { kind } = answer;
  const answered = performance.now();
  while (answer.place) {
    if (answer.position !== UNKNOWN_POSITION) {
      showWait(answer, kind);
    }
    let attempts = 0;
    // After an interruption no position is shown, and the gateway tells it at once.
    answer = await insist(() =>
      watchedCall("wait", attempts++ ? { ...answer, position: UNKNOWN_POSITION } : answer, PATIENCE));
    if (!answer.place) {
      showProgress(text("connecting"));
    }
  }
  opening.assigned(answer);
  return { ...answer, kind, queued: performance.now() - answered };
}

// The state of a launch, as soon as it is none of those that are passing, or when the time is up.
export async function settledState({ launch }, passing = [], milliseconds = 0) {
  let end;
  for (let polls = 1; ; polls++) {
    const { state } = await insist((elapsed) =>
      call("launch-state", { launch }, Math.min(FIRST_READ_TIMEOUT + elapsed, PATIENCE)));
    end ??= performance.now() + milliseconds;
    if (!passing.includes(state) || performance.now() >= end) {
      return state;
    }
    await pause(Math.min(250 + 10 * polls, 2_000));
  }
}
