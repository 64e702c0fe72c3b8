// The first page: signing in, and then the tiles.
import { Refusal, call } from "./api.js";
import { refreshBranding, setTitle, showMessage } from "./branding.js";
import { byId, element } from "./dom.js";
import { downloadRdpFile } from "./download.js";
import { replacePassword, signInWithPassword } from "./new-password.js";
import { callAgain, repeat } from "./polling.js";
import { downloadIfRemoteApp } from "./remote-app.js";
import { withFailover } from "./retry.js";
import { onSignOut, returnToDesktop, signOut } from "./sign-out.js";
import { LANGUAGES, language, problem, text, translatePage } from "./texts.js";
import { favourites, showMenu } from "./tile-menu.js";
import { matching, sections } from "./tiles.js";

const REFRESH = 15_000;
const STARTING = 3_000;

let visitor;
let tiles;

// Runs what the user asked for, and says so if it fails.
async function attempt(action) {
  try {
    await action();
  } catch (error) {
    if (!(error instanceof Refusal)) {
      throw error;
    }
    if (error.code === "unauthenticated") {
      await showSignedOut();
    }
    tell(error.code);
  }
}

function tell(code) {
  if (code === "second_factor_required") {
    location.assign("factor.html");
    return;
  }
  showMessage(byId("problem"), code ? problem(code) : "");
  byId("problem").dataset.code = code ?? "";
}

function showSignedOut() {
  tiles = undefined;
  byId("tile-menu").close();
  byId("tiles").replaceChildren();
  byId("search").value = byId("found").textContent = byId("name").value = "";
  return show({ ...visitor, user: undefined });
}

async function leave() {
  byId("bar").hidden = byId("workspace").hidden = true;
  const next = await signOut();
  if (next) {
    location.assign(next);
  } else {
    await showSignedOut();
    tell("unauthenticated");
  }
}

async function show(found) {
  visitor = found;
  const isSignedIn = visitor.user !== undefined;
  byId("sign-in").hidden = isSignedIn;
  byId("provider").hidden = !visitor.provider;
  byId("password-form").hidden = !visitor.password;
  byId("bar").hidden = byId("workspace").hidden = !isSignedIn;
  byId("console").hidden = !visitor.staff;
  byId("user").textContent = visitor.user ?? "";
  setTitle(text(isSignedIn ? "workspace" : "signIn"));
  if (!isSignedIn) {
    byId(visitor.provider ? "provider" : "name").focus();
  } else if (!goOn()) {
    byId("title").focus();
    await loadTiles();
    document.head.append(byId("client").content);
  }
}

// Leads to the page that sent the user here to sign in. It is kept across the visit to a provider.
function goOn() {
  if (sessionStorage.getItem("enroll")) {
    location.replace("factor.html");
    return true;
  }
  const next = sessionStorage.getItem("next");
  sessionStorage.removeItem("next");
  const isWanted = next === "console" && visitor.staff;
  if (isWanted) {
    location.replace("console/");
  }
  return isWanted || returnToDesktop();
}

async function loadTiles() {
  const answer = await (tiles ? callAgain("tiles") : withFailover(() => callAgain("tiles")));
  if (visitor.user === undefined) {
    return;
  }
  if (new Refusal(byId("problem").dataset.code).isTemporary) {
    tell();
  }
  // Drawing the same again would take the focus away.
  if (JSON.stringify(answer.tiles) !== JSON.stringify(tiles)) {
    tiles = answer.tiles;
    drawTiles();
  }
}

function drawTiles() {
  const search = byId("search").value.trim();
  const shown = matching(tiles ?? [], search);
  byId("tiles").replaceChildren(...sections(shown, { download, showMenu: menu, favourites: favourites(visitor.user) }));
  if (search) {
    byId("found").textContent = text(shown.length > 0 ? "found" : "nothingFound", { count: shown.length, search });
  } else {
    showMessage(byId("found"), shown.length > 0 ? "" : text(visitor.staff ? "nothingForStaff" : "nothingForYou"));
  }
}

function menu(tile) {
  attempt(async () => {
    tell();
    const before = favourites(visitor.user).join();
    await showMenu(tile, visitor.user);
    if (favourites(visitor.user).join() !== before) {
      drawTiles();
    }
    await loadTiles();
  });
}

function download(tile) {
  attempt(async () => {
    tell();
    await downloadRdpFile(tile.id, tile.session).catch(async (error) => {
      if (error.code === "session_not_found") {
        await loadTiles();
      }
      throw error;
    });
    byId("found").textContent = text("downloaded");
  });
}

async function signIn(event) {
  event.preventDefault();
  const form = byId("password-form");
  if (form.getAttribute("aria-busy") === "true") {
    return;
  }
  form.setAttribute("aria-busy", "true");
  tell();
  const request = { user: byId("name").value, password: byId("password").value };
  await attempt(async () => show(await signInWithPassword(request)));
  form.setAttribute("aria-busy", "false");
  byId("password").value = "";
  byId("password").focus();
  // A long sign-in notice pushes the reason for a refusal out of the window.
  byId("problem").scrollIntoView({ block: "nearest" });
}

async function start() {
  const query = new URLSearchParams(location.search);
  const token = new URLSearchParams(location.hash.slice(1)).get("sign-in");
  const enroll = new URLSearchParams(location.hash.slice(1)).get("enroll");
  if (enroll) {
    sessionStorage.setItem("enroll", enroll);
  }
  history.replaceState(null, "", location.pathname);
  if (token || query.has("next")) {
    sessionStorage.setItem("next", query.get("next") ?? "console");
  }
  tell(query.get("problem"));
  if (token) {
    await attempt(() => call("sign-in-link", { token }));
  }
  const found = await withFailover(() => call("visitor"));
  if (found.user !== undefined && /^(provider_|unauthenticated|screen_locked)/.test(query.get("problem"))) {
    tell();
  }
  await show(found);
  if (found.passwordExpired) {
    await show(await replacePassword({}));
  }
}

function refresh() {
  if (document.hidden) {
    return;
  }
  if (visitor?.user === undefined) {
    refreshBranding();
  }
  if (!visitor) {
    attempt(start);
  } else if (visitor.user !== undefined) {
    attempt(loadTiles);
  }
}

translatePage();
byId("language").append(...Object.entries(LANGUAGES).map(([value, name]) => element("option", { value }, name)));
byId("language").value = language;
byId("language").addEventListener("change", (event) => {
  localStorage.setItem("language", event.target.value);
  location.reload();
});
byId("password-form").addEventListener("submit", signIn);
byId("search").addEventListener("input", drawTiles);
byId("search").addEventListener("keydown", ({ key }) => key === "Enter" && byId("tiles").querySelector("a")?.click());
byId("tiles").addEventListener("click", (event) => downloadIfRemoteApp(event, tiles, download));
byId("sign-out").addEventListener("click", leave);
onSignOut(() => visitor?.user !== undefined && showSignedOut());
addEventListener("hashchange", () => attempt(start));
document.addEventListener("visibilitychange", refresh);
addEventListener("focus", refresh);
// Also when the back button restores this page. An application that the user has just left may still be starting.
addEventListener("pageshow", ({ persisted }) => {
  if (persisted) {
    refresh();
  }
  setTimeout(refresh, STARTING);
});
repeat(refresh, REFRESH);
refreshBranding();
await attempt(start);
