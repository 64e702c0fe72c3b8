// A user uploads a file into a published editor, types composed text, prints, and downloads: PrintStories.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { editResource, field } from "./administration-steps.mjs";
import { confirm } from "./console-steps.mjs";
import { compose } from "./input-method.mjs";
import { awaitScreen, inSession, labPage, onHost, open, openConsole, signIn, withPage } from "./installed-site.mjs";

const [portal, user, password, otherUser] = process.argv.slice(2);
const PRINTOUTS = "Usher\\ printouts";
const POSTSCRIPT = "%!PS\n/Helvetica 20 selectfont 99 99 moveto (Kept) show showpage";

const button = (scope, name) => scope.getByRole("button", { name });
const until = (condition) => inSession(user, `timeout 90 sh -c 'until ${condition}; do sleep 0.2; done'`);
const awaitFocus = (title) => until(`xdotool getwindowfocus getwindowname | grep -q "${title}"`);

async function upload(page, name, content, savedAs = name) {
  await page.locator("#picker").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(content) });
  await page.getByText(`Uploaded \u2068${savedAs}\u2069 to “Uploads”`).waitFor();
}

async function download(page, control) {
  const [file] = await Promise.all([page.waitForEvent("download"), control.click()]);
  return readFile(await file.path());
}

async function printedText(page, title) {
  const pdf = await download(page, button(page.locator(".message", { hasText: title }), "Download PDF"));
  return onHost('printf %s "$@" | base64 -d | pdftotext - -', ...pdf.toString("base64").match(/.{1,65536}/g));
}

async function editAndPrint(page) {
  await upload(page, "letter.txt", "An older letter");
  await upload(page, "letter.txt", "Grüße nach ", "letter (2).txt");
  assert.equal(await inSession(user, "cat Uploads/letter.txt"), "An older letter");
  await awaitFocus("Mousepad");
  await page.mouse.click(500, 500);
  await page.keyboard.press("Control+o");
  await awaitFocus("Open File");
  await inSession(user, 'printf %s "$HOME/Uploads/letter (2).txt" | xclip -selection clipboard >/dev/null 2>&1');
  await inSession(user, "xdotool key ctrl+l ctrl+v");
  await pressUntil(page, "Enter", "letter (2).txt");
  await page.keyboard.press("Control+End");
  await compose(page, "日本");
  await awaitFocus("^[*]");
  await page.keyboard.press("Control+p");
  await awaitFocus("^Print");
  await pressUntil(page, "Alt+p", "Mousepad");
  await button(page, "Download PDF").waitFor();
  await page.screenshot({ path: "target/pictures/tab-printout.png" });
  assert.match(await printedText(page, "Ready to print"), /Grüße nach\s*日本/);
}

// GTK enables a dialog's button once it has found the file or printer, and shows that only in pixels.
async function pressUntil(page, keys, title) {
  const deadline = Date.now() + 90_000;
  while (!(await inSession(user, "xdotool getwindowfocus getwindowname || true")).includes(title)) {
    assert.ok(Date.now() < deadline, `${keys} does not lead to ${title}`);
    await page.keyboard.press(keys, { delay: 200 });
  }
}

async function pickAFile(page) {
  const content = Buffer.from(Uint32Array.from({ length: 100_001 }, (_, at) => at).buffer);
  await upload(page, "<b>表 100%.bin", content);
  await button(page, "Download a file").click();
  await button(page, "Uploads").click();
  await button(page, "<b>表 100%.bin").waitFor();
  await page.screenshot({ path: "target/pictures/tab-file-picker.png" });
  assert.ok(content.equals(await download(page, button(page, "<b>表 100%.bin"))));
}

async function printWhileAway(page) {
  await page.goto(portal);
  // CUPS either refuses this job or gives it to its real owner.
  await onHost('echo Forged | setsid -w runuser -u "$1" -- lp -U "$2" -t forged || true', otherUser, user);
  await inSession(user, `echo '${POSTSCRIPT}' | lp -t first && echo Unwanted | lp -t second`);
  await until(`test -s ${PRINTOUTS}/second.pdf`);
  assert.equal(await inSession(user, `ls -A ${PRINTOUTS}`), "first.pdf\nsecond.pdf");
  await until("wmctrl -lx | grep -q usher-message");
  await page.goBack();
  await awaitScreen(page);
  assert.equal(await printedText(page, "first.pdf"), "Kept");
  await button(page.locator(".message", { hasText: "second.pdf" }), "Cancel").click();
}

async function blockDownloads(admin) {
  await openConsole(admin, portal);
  await editResource(admin, "editor");
  await field(admin, "Downloading files").check();
  await confirm(admin, "Save");
  await admin.close();
}

async function printWhileBlocked(page) {
  const answered = page.waitForEvent("websocket")
    .then((socket) => socket.waitForEvent("framesent", ({ payload }) => payload.includes("acknowledge")));
  await page.reload();
  await answered;
  await inSession(user, "echo Secret | lp -t blocked");
  await page.getByText("doesn’t allow printing").waitFor();
  assert.equal(await button(page, "Download").count(), 0);
  await upload(page, "allowed.txt", "x".repeat(100_000));
}

await withPage(async (page, browser) => {
  await signIn(page, portal, user, password);
  await open(page, "Mousepad");
  await button(page, "Download a file").waitFor();
  for (const step of [editAndPrint, pickAFile, printWhileAway]) {
    await step(page);
    await until(`test -z "$(ls -A ${PRINTOUTS})"`);
  }
  await blockDownloads(await labPage(browser));
  await printWhileBlocked(page);
  assert.deepEqual(page.faults, []);
}, { viewport: { width: 1100, height: 700 } });
