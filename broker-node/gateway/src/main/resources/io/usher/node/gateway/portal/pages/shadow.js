// The help desk's view of a user's session: asks the user, and shows the screen until either of them stops.
import { Refusal, call } from "./api.js";
import { setTitle } from "./branding.js";
import { CRASHED, isRestart, restartClient, untilCrash } from "./ironrdp/crash.js";
import { lift, offer, showProgress } from "./curtain.js";
import { required } from "./elements.js";
import { eraseScreen } from "./erase-screen.js";
import { captureKeys } from "./remote-keyboard.js";
import { focusNewScreen, showDesktop } from "./screen.js";
import { onSignOut } from "./sign-out.js";

const MAX_FAILURES = 3;
const QUESTION_SHOWN = "The question is on their screen.";
const NOT_SHARED = "The screen can’t be shared";
/** @type {Record<string, [string, string]>} */
const ENDINGS = {
  declined: ["The user declined", "Nothing was shared."],
  unanswered: ["The user didn’t answer", "The question stays on their screen for a minute. Nothing was shared."],
  stopped: ["You stopped the sharing", "The user’s session keeps running."],
  host_closed: ["The sharing has ended", "The user stopped it or disconnected."],
  [CRASHED]: ["The viewer keeps crashing", "The user’s session keeps running. The gateway’s log has details."],
  unauthenticated: ["You are signed out", "Sign in at the portal, and open the session again from the console."],
  permission_denied: [NOT_SHARED, "You need the role operator or admin. An administrator can grant it."],
  session_not_found: [NOT_SHARED, "This session has ended."],
  invalid_field: [NOT_SHARED, "This link names no session. Open the session from the console."],
  host_unreachable: [NOT_SHARED, "The gateway could not connect to the host. The gateway’s log says why."],
  unreachable: ["Connection lost", "The gateway doesn’t answer. Check your network."],
  unavailable: [NOT_SHARED, "The brokers or the host’s agent didn’t answer in time."]
};

const parameters = new URLSearchParams(location.search);
const session = `sessions/${parameters.get("session")}`;
const control = parameters.get("mode") === "control";

addEventListener("pagehide", eraseScreen);
onSignOut(() => {
  eraseScreen();
  location.replace("./?problem=unauthenticated");
});
setTitle("Remote help");
captureKeys(required("screen"));
// Asking is a click of its own, so that a link from elsewhere cannot put a question on a user's screen.
if (!isRestart) {
  await offer(control ? "Control this session" : "Watch this session",
    "The user has to agree, and sees a notice with your name until one of you stops.", "Ask the user");
}
let waitingDetail = isRestart ? `The viewer crashed and was restarted. ${QUESTION_SHOWN}` : QUESTION_SHOWN;
for (;;) {
  const end = await help().then(ending, explain);
  const offerToAsk = () => offer(end[0], end[1], "Ask again");
  waitingDetail = QUESTION_SHOWN;
  required("stop").hidden = true;
  required("name").textContent = "Remote help";
  if (end === ENDINGS[CRASHED]) {
    // Consent holds for one connection, so the new client has to ask for it again.
    showProgress("Restarting the viewer…");
    await restartClient(offerToAsk);
  } else {
    await offerToAsk();
  }
}

/** Resolves with the reason why it is over. */
async function help() {
  const request = { session, control, attempt: randomUuid() };
  showProgress("Asking the user…");
  let answer = await call("shadow", request);
  while (answer.outcome === "waiting") {
    showProgress(`Waiting for ${answer.user} to agree…`, waitingDetail);
    answer = await call("shadow", request);
  }
  return answer.outcome === "accepted" ? follow(request, answer) : answer.outcome;
}

/**
 * When the screen is resized, the host closes the connection and answers the same request with a new ticket.
 * @param {object} request
 * @param {{launch: string, user: string}} accepted
 */
async function follow(request, accepted) {
  let answer = accepted;
  // Sharing can end, or the screen be resized again, before a new ticket is used.
  for (let failures = 0; failures < MAX_FAILURES;) {
    const reason = await untilCrash(() => show(answer));
    // The last picture is the user's, and no longer shared.
    eraseScreen();
    const wasShown = required("curtain").hidden;
    if (reason !== "host_closed" && (wasShown || answer === accepted || [CRASHED, "stopped"].includes(reason))) {
      return reason;
    }
    failures = wasShown ? 0 : failures + 1;
    required("stop").hidden = true;
    const next = await call("shadow", request)
      .catch((error) => error.code === "cannot_shadow" ? {} : Promise.reject(error));
    if (next.outcome !== "accepted") {
      break;
    }
    answer = next;
  }
  return "host_closed";
}

/** @param {{launch: string, user: string}} answer */
function show({ launch, user }) {
  showProgress("Connecting…");
  return showDesktop({
    launch,
    keyboard: 0,
    // The host answers with the size that the user's desktop has.
    size: { width: 1280, height: 800 },
    interruption: new Promise((resolve) => {
      required("stop").onclick = () => resolve("stopped");
    }),
    onConnected() {
      required("name").textContent = control ? `Controlling ${user}’s session` : `Watching ${user}’s session`;
      required("stop").hidden = false;
      lift();
      focusNewScreen();
    }
  });
}

/** @param {string} reason */
function ending(reason) {
  return ENDINGS[reason] ?? [NOT_SHARED, `The gateway’s log has details (${reason}).`];
}

/** @param {unknown} error */
function explain(error) {
  if (!(error instanceof Refusal)) {
    throw error;
  }
  return ["cannot_shadow", "agent_unavailable"].includes(error.code) ? [NOT_SHARED, error.message] : ending(error.code);
}

// crypto.randomUUID is missing on a portal without TLS.
function randomUuid() {
  const digit = () => (crypto.getRandomValues(new Uint8Array(1))[0] % 16).toString(16);
  return "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, digit);
}
