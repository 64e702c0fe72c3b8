// The two ways in which a user opens a tile, with the same methods: in the tab, and with the .rdp file in xfreerdp.
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { output, start } from "./lab-hosts.mjs";
import { type } from "./portal-desktop-steps.mjs";
import { picture, signIn, site, until, visit } from "./portal-steps.mjs";

export const PORTAL = site.portal;
const BAR_HEIGHT = 40;

export async function signedIn(browser, name) {
  const user = site.users[name];
  const page = await visit(browser, PORTAL);
  await signIn(page, user.name, user.password);
  await page.getByRole("link", { name: "Office desktop" }).waitFor();
  return { user, page };
}

export class Tab {
  kind = "tab";

  constructor({ user, page }) {
    this.user = user;
    this.page = page;
  }

  // In a session the tiles are behind a button of the bar.
  async showTiles() {
    if (this.page.url().includes("desktop.html")) {
      await this.page.getByRole("button", { name: "Open an application" }).click();
    } else {
      await this.page.reload();
    }
    await this.page.locator(".tile").first().waitFor();
  }

  async hideTiles() {
    if (await this.page.locator("#launcher").isVisible()) {
      await this.page.locator("#launcher-close").click();
    }
  }

  // The launcher does not update its tiles while it is open.
  async holdTiles() {
    await this.showTiles();
    this.heldLink = await this.page.getByRole("link", { name: "Calculator", exact: true }).evaluate(({ href }) => href);
  }

  choose(name) {
    return this.page.getByRole("link", { name, exact: true }).click();
  }

  async open(name) {
    await this.showTiles();
    await this.choose(name);
    await this.awaitConnected();
  }

  // The end of a session closes the launcher, but another tab would still have the link.
  async chooseStale(name) {
    await (await this.page.locator("#launcher").isVisible() ? this.choose(name) : this.page.goto(this.heldLink));
    await this.page.getByRole("heading", { name: "No longer running" }).waitFor();
  }

  async startAgain() {
    await this.page.getByRole("button", { name: "Start again" }).click();
    await this.awaitConnected();
  }

  awaitConnected() {
    return this.page.locator("#curtain.sheer[hidden]").waitFor({ state: "attached" });
  }

  awaitEnd(words) {
    return this.page.locator("#curtain").getByText(words).waitFor();
  }

  resize(width, height) {
    return this.page.setViewportSize({ width, height: height + BAR_HEIGHT });
  }

  click(x, y) {
    return this.page.mouse.click(x, y + BAR_HEIGHT);
  }

  async wiggle() {
    await this.page.mouse.move(200, 300);
    await this.page.mouse.move(210, 310);
  }

  type(text) {
    return type(this.page, text);
  }

  pressControl(letter) {
    return this.page.keyboard.press(`Control+${letter}`);
  }

  picture(name) {
    return picture(this.page, `applications-tab-${name}`);
  }
}

export class StockClient {
  kind = "xfreerdp";
  #size = { width: 900, height: 600 };
  #process;

  constructor({ user, page }) {
    this.user = user;
    this.page = page;
    this.file = join(site.clientHome, `${user.name}.rdp`);
  }

  async showTiles() {
    await this.page.reload();
    await this.page.locator(".tile").first().waitFor();
  }

  async hideTiles() {}

  // The page gets no further tiles, as between two of its updates.
  async holdTiles() {
    await this.showTiles();
    await this.page.route("**/api/tiles", (route) => route.abort());
  }

  async chooseStale(name) {
    await this.page.unroute("**/api/tiles");
    await this.#downloadButton(name).click();
    await this.page.getByRole("alert").getByText("It was closed, or its session has ended.").waitFor();
  }

  startAgain(name) {
    return this.open(name);
  }

  #downloadButton(name) {
    return this.page.getByRole("button", { name: new RegExp(`Download an .rdp file for .${name}`) });
  }

  async open(name, ...options) {
    await this.showTiles();
    const download = this.page.waitForEvent("download");
    await this.#downloadButton(name).click();
    copyFileSync(await (await download).path(), this.file);
    await this.connect(this.file, ...options);
  }

  // The earlier window stays open, as a user would leave it, until the host closes its connection.
  async connect(...options) {
    const earlier = this.#process;
    // Debian's package of FreeRDP 3 has another program name.
    const program = ["sh", "-c", 'exec "$(command -v xfreerdp3 || command -v xfreerdp)" "$@"', "xfreerdp"];
    this.#process = start([...site.clientScreen, ...program, ...options, `/p:${this.user.password}`, "/cert:ignore",
      `/size:${this.#size.width}x${this.#size.height}`, "/window-position:0x0"
    ], join(site.clientHome, `client-${this.user.name}.out`));
    await until("the earlier window of xfreerdp has closed", () => !isAlive(earlier));
  }

  awaitEnd() {
    return until("the window of xfreerdp has closed", () => !isAlive(this.#process));
  }

  async disconnect() {
    await output([...site.clientScreen, "kill", await this.#xdotool("search", "--name", "FreeRDP", "getwindowpid")]);
    await this.awaitEnd();
  }

  // By connecting again: with /dynamic-resolution, FreeRDP 2 rejects the first bitmap of xrdp 0.9.21 after a resize.
  resize(width, height) {
    this.#size = { width, height };
    return this.open("Text editor");
  }

  click(x, y) {
    return this.#xdotool("mousemove", x, y, "click", 1);
  }

  wiggle() {
    return this.#xdotool("mousemove", 200, 300, "mousemove", 210, 310);
  }

  type(text) {
    return this.#xdotool("type", text);
  }

  pressControl(letter) {
    return this.#xdotool("key", `ctrl+${letter}`);
  }

  async picture(name) {
    const taken = join(site.clientHome, "screen.png");
    const crop = `${this.#size.width}x${this.#size.height}+0+0`;
    await output([...site.clientScreen, "import", "-window", "root", "-crop", crop, "+repage", taken]);
    copyFileSync(taken, join(site.pictures, `applications-xfreerdp-${name}.png`));
  }

  #xdotool(...words) {
    return output([...site.clientScreen, "xdotool", ...words.map(String)]);
  }
}

function isAlive(child) {
  return child !== undefined && child.exitCode === null && child.signalCode === null;
}
