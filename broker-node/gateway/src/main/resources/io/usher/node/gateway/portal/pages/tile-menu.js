// The menu of a tile: favourites, and ending the tile's session.
import { Refusal, call, pause } from "./api.js";
import { warned } from "./disposable.js";
import { required } from "./elements.js";
import { text } from "./texts.js";

/** @typedef {{ id: string, name: string, session?: string, deletesFiles?: boolean }} Tile */
/** @typedef {"favourite" | "log-off" | "restart" | ""} Choice */

const POLL_INTERVAL = 1_000;
// As long as the brokers wait for the host.
const MAX_POLLS = 120;

/**
 * Returns the ids of a user's favourites. This browser keeps them.
 * @param {string} user
 */
export function favourites(user) {
  return localStorage.getItem(`favourites of ${user}`)?.split(" ") ?? [];
}

/**
 * Shows the menu, does what the user chooses, and resolves when that is done.
 * @param {Tile} tile
 * @param {string} user
 */
export async function showMenu(tile, user) {
  const others = favourites(user).filter((id) => id && id !== tile.id);
  const isFavourite = favourites(user).includes(tile.id);
  const choice = await choose(tile, isFavourite);
  if (choice === "favourite") {
    localStorage.setItem(`favourites of ${user}`, (isFavourite ? others : [...others, tile.id]).join(" "));
  } else if (choice) {
    required("found").textContent = text("endingSession", { name: tile.name });
    await endSession(tile, choice === "restart").finally(() => {
      required("found").textContent = "";
    });
  }
  if (choice === "restart") {
    location.assign(`desktop.html?${new URLSearchParams({ resource: tile.id })}`);
  }
}

/** @type {(tile: Tile, isFavourite: boolean) => Promise<Choice>} */
function choose(tile, isFavourite) {
  const menu = /** @type {HTMLDialogElement} */ (required("tile-menu"));
  required("tile-name").textContent = tile.name;
  required("favourite").textContent = text(isFavourite ? "removeFavourite" : "addFavourite");
  required("session-actions").hidden = !tile.session;
  required("end-advice").textContent = warned(text("endAdvice"), Boolean(tile.deletesFiles));
  menu.returnValue = "";
  menu.onclick = ({ target }) => target instanceof HTMLButtonElement && menu.close(target.value);
  menu.showModal();
  return new Promise((resolve) => {
    menu.onclose = () => resolve(/** @type {Choice} */ (menu.returnValue));
  });
}

/** @type {(tile: Tile, force: boolean) => Promise<void>} */
async function endSession({ session }, force) {
  await call("end-session", { session, force }).catch((error) => {
    // It has ended meanwhile, or is about to.
    if (!["session_not_found", "session_ending"].includes(error.code)) {
      throw error;
    }
  });
  for (let polls = 0; polls < MAX_POLLS; polls++) {
    /** @type {{ tiles: Tile[] }} */
    const { tiles } = await call("tiles");
    if (tiles.every((tile) => tile.session !== session)) {
      return;
    }
    await pause(POLL_INTERVAL);
  }
  throw new Refusal("session_not_ended");
}
