// The page of one desktop or application: gets a seat, connects, and comes back until there is a reason to stop.
import { Refusal, pause } from "./api.js";
import { keepDesktopClipboard } from "./clipboard.js";
import { CRASHED, untilCrash } from "./crash.js";
import { lift, offer, showProgress } from "./curtain.js";
import { byId } from "./dom.js";
import { downloadRdpFile } from "./download.js";
import { isTransferring, transferFiles } from "./files.js";
import { explainBlackPicture } from "./first-picture.js";
import { LAYOUTS, keyboardLayout } from "./keyboard.js";
import { obtainSeat, settledState } from "./launch.js";
import { setUpLauncher } from "./launcher.js";
import { Opening } from "./opening.js";
import { openAhead } from "./socket.js";
import { showMissingSound } from "./speaker.js";
import { problem, text, translatePage } from "./texts.js";
import { setUpToolbar } from "./toolbar.js";

// States of a launch after which connecting again would undo what the user or an administrator did.
const FINAL = ["taken_over", "ending", "ended"];
// Reasons of an end after which the desktop is probably still there.
const PASSING = ["changed", "unreachable", "unavailable", "host_closed", "host_unreachable", "host_lost", "timeout"];
// Reasons for which a Remote Desktop program gets further than the browser.
const FOR_A_PROGRAM = ["host_needs_client", "host_prepares_no_logons", "host_tls_too_old", "nla_failed"];

// Reasons for which the user has to type a password, on another page.
const FOR_A_PASSWORD = ["windows_password_needed", "windows_password_refused", "windows_password_expired"];

// So long a host may take to report that a desktop has gone.
const REPORTED = 3_000;
// So long a logon is left alone before the desktop takes a size that the window got meanwhile.
const LOGON = 4_000;
// Hosts that fail so often in a row are not tried again without the user.
const HOST_ATTEMPTS = 8;

let opening = Opening.ofThisPage();
let onChange = () => {};
// Set while a desktop is shown.
let onSwitch;

// A page that the back button restores has lost its connection and its place in the queue.
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
translatePage();
showProgress(text("connecting"));
keyboardLayout().then((tag) => openAhead(LAYOUTS[tag]));
// Before the seat is asked for: on a slow line its ticket would end while the RDP client loads.
const screen = await import("./screen.js").catch(offerReload);
await setUpToolbar(screen, () => onChange());
setUpLauncher((link) => onSwitch ? onSwitch(link) : location.assign(link), screen.focusScreen);
for (;;) {
  const reason = await work().catch(reasonOf);
  const goesOn = reason === "switched" || reason === "host_is_lost" && opening.sessionLost();
  if (!goesOn) {
    await tellEnd(reason);
  }
  showProgress(text("connecting"));
}

// Browsers do not try a module again that has failed to load.
async function offerReload(error) {
  await offer(text("notConnected"), problem(reasonOf(error)), text("tryAgain"));
  location.reload();
  await new Promise(() => {});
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
  let seat = await obtainSeat(opening);
  for (let failures = 0; ;) {
    const { reason, wasShown } = await connect(seat);
    if (reason === CRASHED) {
      return opening.recoverFromCrash(seat);
    }
    if (reason === "host_closed" && wasShown) {
      return whyTheHostClosed(seat);
    }
    failures = wasShown ? 0 : failures + Number(reason !== "unreachable");
    if (!PASSING.includes(reason) || failures === HOST_ATTEMPTS) {
      return reason;
    }
    if (reason === "changed") {
      showProgress(text("adjusting"));
      openAhead(LAYOUTS[byId("keyboard").value]);
    } else {
      showProgress(text(reason === "host_lost" ? "hostLost" : "interrupted"), text("comingBack"));
    }
    await pause(wasShown ? 0 : 1_000 * Math.max(1, failures));
    const state = await settledState(seat);
    await opening.refresh(seat);
    if (FINAL.includes(state)) {
      return state;
    }
    if (state === "host_lost" || state === "not_started") {
      opening.sessionLost();
    }
    seat = await seatAfter(seat, state);
  }
}

// A log-off, another device and an administrator all look the same to the client; the brokers hear of it soon after.
async function whyTheHostClosed(seat) {
  showProgress(text("closing"));
  await settledState(seat, ["connected"], 3 * REPORTED);
  const state = await settledState(seat, ["disconnected"], REPORTED);
  await opening.refresh(seat);
  return [...FINAL, "not_started"].includes(state) ? state : "disconnected";
}

// Where users may have several sessions, brokers below feature level 4 give the old one back only once it is free.
async function seatAfter(seat, state) {
  const next = await obtainSeat(opening);
  if (state !== "connected" || next.session === seat.session) {
    return next;
  }
  await settledState(seat, ["connected"], Infinity);
  return obtainSeat(opening);
}

async function connect({ launch, blocked = [] }) {
  const settings = () => ({ size: screen.wantedSize(), keyboard: LAYOUTS[byId("keyboard").value] });
  const used = settings();
  let wasShown = false;
  const interruption = new Promise((resolve) => {
    onChange = () => {
      if (isTransferring()) {
        setTimeout(onChange, LOGON);
      } else if (wasShown && JSON.stringify(settings()) !== JSON.stringify(used)) {
        resolve("changed");
      }
    };
  });
  const connection = new AbortController();
  const switched = new Promise((resolve) => connection.signal.addEventListener("abort", () => resolve("switched")));
  const onConnected = ({ files, canvas, lacksFuse, lacksSound }) => {
    wasShown = true;
    transferFiles(files, { blocked, hasFuse: !lacksFuse, onClipboard: keepDesktopClipboard }, connection.signal);
    showMissingSound(lacksSound);
    if (!opening.session) {
      explainBlackPicture(canvas, connection.signal);
    }
    opening.watch({ launch }, connection.signal);
    onSwitch = (link) => {
      connection.abort();
      opening = Opening.ofLink(link);
    };
    lift();
    screen.focusNewScreen();
    setTimeout(onChange, LOGON);
  };
  const reason = await untilCrash(() => screen.showDesktop(
    { ...used, launch, onConnected, interruption: Promise.race([interruption, switched]) }));
  onSwitch = undefined;
  connection.abort();
  return { reason, wasShown };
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
  } else if (FOR_A_PASSWORD.includes(reason)) {
    const { resource, session } = opening;
    location.replace(`windows-password.html?${new URLSearchParams({ resource, ...session && { session } })}#${reason}`);
    await new Promise(() => {});
  } else if (FOR_A_PROGRAM.includes(reason)) {
    await offer(text("notConnected"), problem(reason), text("download"));
    await downloadRdpFile(opening.resource, opening.session)
      .then(() => tellEnd(reason), (error) => tellEnd(reasonOf(error)));
  } else if (reason === "disconnected") {
    const answered = new AbortController();
    const chosen = offer(...opening.end(reason)).then(() => answered.abort());
    const late = await Promise.race([chosen, opening.lateEnd(answered.signal)]);
    await (late ? tellEnd(late) : chosen);
  } else {
    await offer(...opening.end(reason));
  }
}
