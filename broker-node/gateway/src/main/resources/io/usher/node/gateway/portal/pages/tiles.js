// The tiles of desktops and applications: favourites, those that run, and the others by folder.
import { element, symbol } from "./dom.js";
import { language, text } from "./texts.js";
import { noteOf } from "./tile-note.js";

const collator = new Intl.Collator(language, { numeric: true });

// Without case and accents: "buro" finds "Büro".
function folded(words) {
  return words.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
}

export function matching(tiles, search) {
  const words = folded(search).split(/\s+/);
  return tiles.filter((tile) => {
    const all = folded([tile.name, tile.id, ...tile.folders].join(" "));
    return words.every((word) => all.includes(word));
  });
}

// Without "download" and "showMenu", the tiles are only links.
export function sections(tiles, { download, showMenu, favourites = [] } = {}) {
  const all = [...tiles].sort((one, other) => collator.compare(one.name, other.name));
  const first = all.filter((tile) => favourites.includes(tile.id));
  const sorted = all.filter((tile) => !first.includes(tile));
  const folders = new Map();
  for (const tile of sorted.filter((tile) => !tile.running)) {
    const path = tile.folders.join(" › ");
    folders.set(path, [...folders.get(path) ?? [], tile]);
  }
  const running = sorted.filter((tile) => tile.running);
  return [
    ...first.length > 0 ? [[text("favourites"), first]] : [],
    ...running.length > 0 ? [[text("continue"), running]] : [],
    ...[...folders.keys()].sort(collator.compare).map((path) => [path || text("unfiled"), folders.get(path)])
  ].map(([title, members]) => element("section", {},
    element("h2", {}, element("bdi", {}, title)),
    element("ul", { role: "list" }, ...members.map((tile) => item(tile, download, showMenu)))));
}

function item(tile, download, showMenu) {
  const menu = showMenu ? button("more", text("menuOf", { name: tile.name }), () => showMenu(tile)) : "";
  const name = element("bdi", {}, tile.name);
  if (tile.maintenance !== undefined) {
    const note = tile.maintenance ? text("maintenanceBecause", { message: tile.maintenance }) : text("maintenance");
    return element("li", { class: "tile maintenance" },
      icon(tile), words(element("span", { class: "name" }, name), note), menu);
  }
  const query = new URLSearchParams({ resource: tile.id, ...tile.session && { session: tile.session } });
  const link = element("a", { class: "name", href: `desktop.html?${query}` }, name);
  const file = button("download", text("downloadOf", { name: tile.name }), () => download(tile));
  return element("li", { class: tile.running ? "tile running" : "tile" },
    icon(tile), words(link, noteOf(tile)), download && !tile.browserOnly ? file : "", menu);
}

function button(name, label, onClick) {
  const made = element("button", { class: "quiet", "aria-label": label, title: label }, symbol(name));
  made.addEventListener("click", onClick);
  return made;
}

function words(name, note) {
  return element("span", { class: "words" }, name, element("small", {}, note));
}

function icon(tile) {
  if (tile.icon.includes("/")) {
    return element("span", { class: "icon" }, element("img", { src: tile.icon, alt: "" }));
  }
  const name = tile.icon || tile.kind;
  return element("span", { class: `icon ${name}` }, symbol(name));
}
