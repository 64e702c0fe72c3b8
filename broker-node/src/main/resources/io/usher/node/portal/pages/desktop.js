// The page of one desktop or application: gets a seat, connects, and comes back until there is a reason to stop.
import { Refusal, pause } from "./api.js";
import { lift, offer, showProgress } from "./curtain.js";
import { byId } from "./dom.js";
import { downloadRdpFile } from "./download.js";
import { LAYOUTS } from "./keyboard.js";
import { obtainSeat, settledState } from "./launch.js";
import { problem, text, translatePage } from "./texts.js";
import { setUpToolbar } from "./toolbar.js";

// States of a launch after which connecting again would undo what the user or an administrator did.
const FINAL = ["taken_over", "ending", "ended"];
// Reasons of an end after which the desktop is probably still there.
const PASSING = ["changed", "unreachable", "unavailable", "host_closed", "host_unreachable", "host_lost", "timeout"];
// Reasons for which a Remote Desktop program gets further than the browser.
const FOR_A_PROGRAM = ["host_needs_client", "host_prepares_no_logons"];

// So long a host may take to report that a desktop has gone.
const REPORTED = 4_000;
// Hosts that fail so often in a row are not tried again without the user.
const HOST_ATTEMPTS = 8;

const resource = new URLSearchParams(location.search).get("resource") ?? "";
let onChange = () => {};

translatePage();
showProgress(text("connecting"));
// Before the seat is asked for: on a slow line its ticket would end while the RDP client loads.
const screen = await import("./screen.js");
await setUpToolbar(screen, () => onChange());
for (;;) {
  await tellEnd(await work().catch(reasonOf));
  showProgress(text("connecting"));
}

function reasonOf(error) {
  if (error instanceof Refusal) {
    return error.code;
  }
  reportError(error);
  return "page_failed";
}

// Keeps the desktop in the tab, and resolves with the reason why that is over.
async function work() {
  let seat = await obtainSeat(resource, showName);
  for (let failures = 0; ;) {
    const { reason, wasShown } = await connect(seat);
    failures = wasShown ? 0 : failures + Number(reason !== "unreachable");
    const isPassing = PASSING.includes(reason) && failures < HOST_ATTEMPTS;
    if (!isPassing && reason !== "host_ended") {
      return reason;
    }
    const state = await stateAfter(seat, reason);
    if (FINAL.includes(state)) {
      return state;
    }
    if (!isPassing) {
      return state === "not_started" ? state : "disconnected";
    }
    await pause(wasShown ? 0 : 1_000 * Math.max(1, failures));
    seat = await seatAfter(seat, state);
  }
}

function stateAfter(seat, reason) {
  if (reason === "host_ended") {
    showProgress(text("closing"));
  } else if (reason === "changed") {
    showProgress(text("adjusting"));
  } else {
    showProgress(text(reason === "host_lost" ? "hostLost" : "interrupted"), text("comingBack"));
  }
  const isByHost = reason === "host_ended" || reason === "host_closed";
  return settledState(seat, ["connected", "disconnected"], isByHost ? REPORTED : 0);
}

// Where users may have several sessions, the brokers give the old one back only once they know that it is free.
async function seatAfter(seat, state) {
  const next = await obtainSeat(resource, showName);
  if (state !== "connected" || next.session === seat.session) {
    return next;
  }
  await settledState(seat, ["connected"], Infinity);
  return obtainSeat(resource, showName);
}

async function connect({ launch }) {
  const settings = () => ({ size: screen.wantedSize(), keyboard: LAYOUTS[byId("keyboard").value] });
  const used = settings();
  let wasShown = false;
  const interruption = new Promise((resolve) => {
    onChange = () => wasShown && JSON.stringify(settings()) !== JSON.stringify(used) && resolve("changed");
  });
  const onConnected = () => {
    wasShown = true;
    lift();
    screen.focusScreen();
    // The window may have changed while it was connecting. The logon comes first.
    setTimeout(onChange, REPORTED);
  };
  return { reason: await screen.showDesktop({ ...used, launch, onConnected, interruption }), wasShown };
}

function showName(name) {
  byId("name").textContent = name;
  document.title = `${name} · Usher`;
}

// Resolves when the user wants to connect again.
async function tellEnd(reason) {
  if (document.fullscreenElement) {
    await document.exitFullscreen();
  }
  if (reason === "unauthenticated") {
    await offer(text("notConnected"), problem(reason), text("signIn"));
    location.assign("./");
    await new Promise(() => {});
  } else if (FOR_A_PROGRAM.includes(reason)) {
    await offer(text("notConnected"), problem(reason), text("download"));
    await downloadRdpFile(resource).then(() => tellEnd(reason), (error) => tellEnd(reasonOf(error)));
  } else {
    const isOver = [...FINAL, "disconnected"].includes(reason);
    await offer(text(isOver ? "over" : "notConnected"), problem(reason), text(isOver ? "openAgain" : "tryAgain"));
  }
}
