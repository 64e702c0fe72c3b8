// The page of one desktop or application: gets a seat, connects, and comes back until there is a reason to stop.
import { Refusal } from "./api.js";
import { awaitClickAfterBack } from "./back-button.js";
import { keepDesktopClipboard, shareClipboard } from "./clipboard.js";
import { CRASHED, untilCrash } from "./ironrdp/crash.js";
import { lift, makeOpaque, offer, showProgress } from "./curtain.js";
import { noteDisposable } from "./disposable.js";
import { byId } from "./dom.js";
import { downloadRdpFile } from "./download.js";
import { SCREEN_LOCKED, eraseAfter, eraseOnLeaving, erasePicture, signInToUnlock } from "./end-of-access.js";
import { isUsingClipboard, transferFiles } from "./files.js";
import { awaitPicture, explainBlackPicture } from "./first-picture.js";
import { IDLE, IdleTimer } from "./idle.js";
import { awaitReplacement, dropPicture, keepPicture } from "./interruption.js";
import { LAYOUTS, keyboardLayout } from "./keyboard.js";
import { setUpLauncher } from "./launcher.js";
import { offerLogOff } from "./log-off.js";
import { Logon, OTHER_HOST } from "./logon.js";
import { FOR_A_PASSWORD, attemptLogon } from "./logon-attempt.js";
import { lostHostNotice, obtainSeatOrWait } from "./lost-host.js";
import { Opening } from "./opening.js";
import { showQuality } from "./quality.js";
import { FINAL, Retries, whyTheHostClosed } from "./reconnect.js";
import { returnAfterSignIn } from "./sign-out.js";
import { openAhead } from "./socket.js";
import { showMissingSound } from "./speaker.js";
import { problem, text, translatePage } from "./texts.js";
import { setUpToolbar } from "./toolbar.js";
import { typeOver } from "./typing.js";

// Reasons for which a Remote Desktop program gets further than the browser.
const FOR_A_PROGRAM = [
  "host_needs_client", "host_prepares_no_logons", "host_tls_too_old", "nla_failed", "windows_ntlm_blocked"
];

// So long a logon is left alone before the desktop takes a size that the window got meanwhile.
const LOGON = 4_000;

let opening = Opening.ofThisPage();
let onChange = () => {};
// Set while a desktop is shown.
let onSwitch;

eraseOnLeaving();
translatePage();
showProgress(text("connecting"));
keyboardLayout().then((tag) => openAhead(LAYOUTS[tag]));
// Before the seat is asked for: on a slow line its ticket would end while the RDP client loads.
const screen = await import("./desktop-screen.js").catch(offerReload);
await setUpToolbar(screen, () => onChange());
screen.whenLineIsSlow(() => onChange());
setUpLauncher((link) => onSwitch ? onSwitch(link) : location.assign(link), screen.focusScreen);
await awaitClickAfterBack(opening);
// The first click is the one that has loaded this page.
for (let clicked = 0; ; clicked = performance.now()) {
  const idle = new IdleTimer();
  const retries = new Retries();
  const reason = retries.explain(await work(new Logon(clicked), idle, retries).catch(reasonOf));
  idle.stop();
  dropPicture();
  if (reason !== "switched") {
    eraseAfter(reason);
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
async function work(logon, idle, retries) {
  let seat = await obtainSeatOrWait(opening, idle);
  for (;;) {
    const end = await attemptLogon(logon, opening, seat, (watch) => connect(seat, logon, watch, idle));
    const { reason, wasShown } = await explain(seat, end);
    if (reason === OTHER_HOST) {
      seat = await obtainSeatOrWait(opening, idle);
      continue;
    }
    if (reason === CRASHED) {
      return opening.recoverFromCrash(seat);
    }
    if (!retries.allowAfter(end)) {
      return logon.explanation ?? reason;
    }
    const state = await retries.awaitState(seat, reason);
    if (idle.hasExpired) {
      return IDLE;
    }
    // Only now is a gateway known to answer at the address.
    openAhead(LAYOUTS[byId("keyboard").value]);
    await opening.refresh(seat);
    if (!state || FINAL.includes(state)) {
      // A session without a desktop is ending because its failure was reported.
      return state === "ending" && !wasShown && !opening.session ? reason : state ?? "disconnected";
    }
    if (state === "not_started") {
      opening.sessionLost();
      dropPicture();
    }
    seat = await obtainSeatOrWait(opening, idle);
  }
}

async function explain(seat, end) {
  if (end.reason === "host_closed" && end.wasShown) {
    erasePicture();
    end.reason = await whyTheHostClosed(seat);
    await opening.refresh(seat);
  }
  return end;
}

function settings() {
  return { size: screen.wantedSize(), keyboard: LAYOUTS[byId("keyboard").value], isSlow: screen.isLineSlow() };
}

// Resolves when the desktop needs other settings. While no broker answers, there would be no way back to it.
function settingsChanged(used, seat, isShown) {
  let timer;
  return new Promise((resolve) => {
    onChange = async () => {
      if (isShown() && screen.arrangeMonitors()) {
        used.size = screen.wantedSize();
      }
      if (!isShown() || JSON.stringify(settings()) === JSON.stringify(used)) {
        return;
      }
      if (await opening.canReturn(seat) && !isUsingClipboard()) {
        resolve("changed");
      } else {
        clearTimeout(timer);
        timer = setTimeout(onChange, LOGON);
      }
    };
  });
}

async function connect(seat, logon, watch, idle) {
  const { launch, blocked = [] } = seat;
  noteDisposable(seat);
  const isReturn = Boolean(opening.session);
  const used = settings();
  const layout = byId("keyboard").value;
  let picture;
  const connection = new AbortController();
  const isShown = () => picture !== undefined && !connection.signal.aborted;
  const changed = settingsChanged(used, { launch }, isShown);
  const switched = new Promise((resolve) => connection.signal.addEventListener("abort", () => resolve("switched")));
  const onDesktop = (host) => {
    const { canvas, isAgentless } = host;
    picture = canvas;
    if (!isReturn) {
      explainBlackPicture(canvas, connection.signal);
      awaitPicture(canvas, connection.signal).then(() => logon.painted(seat, connection.signal));
    }
    onSwitch = (link) => {
      connection.abort();
      opening = Opening.ofLink(link);
    };
    awaitReplacement(host).then(() => isShown() && reveal());
    offerLogOff({ session: seat.session, isAgentless }, connection.signal, screen.focusScreen);
    showQuality(connection.signal);
    screen.useMonitors(host);
    setTimeout(onChange, LOGON);
  };
  const onConnected = (host) => {
    makeOpaque();
    screen.keepNaturalSize(host, used.size);
    const terms = { session: seat.session, blocked, hasFuse: !host.lacksFuse, onClipboard: keepDesktopClipboard };
    transferFiles(host, terms, host.ended);
    shareClipboard(host, terms);
    typeOver(host.text, { blocked, layout }, host.ended);
    idle.connected(host.idleTimeout);
    showMissingSound(host.lacksSound);
    watch.start(host, () => onDesktop(host));
    opening.watch({ launch }, connection.signal, watch, lostHostNotice(connection.signal, startNew));
  };
  const startNew = () => onSwitch?.(location.href);
  const isReplaceable = () => isShown() && !isUsingClipboard();
  const interruption = Promise.race([changed, switched, watch.failure, idle.expiry]);
  const reason = await untilCrash(() => screen.showDesktop(
    { ...used, launch, onConnected, isReplaceable, interruption, choosePipeline: screen.choosePipeline }));
  onSwitch = undefined;
  connection.abort();
  if (picture && reason !== "changed") {
    keepPicture(picture);
  }
  return { reason, wasShown: picture !== undefined };
}

function reveal() {
  dropPicture();
  lift();
  screen.focusNewScreen();
}

// Resolves when the user wants to connect again.
async function tellEnd(reason) {
  if (document.fullscreenElement) {
    await document.exitFullscreen();
  }
  if (reason === SCREEN_LOCKED) {
    await signInToUnlock(opening);
  } else if (reason === "unauthenticated") {
    await offer(text("notConnected"), problem(reason), text("signIn"));
    returnAfterSignIn(opening);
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
