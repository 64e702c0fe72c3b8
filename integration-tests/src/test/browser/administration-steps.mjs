// What an administrator does in the console to prepare a site. Each step starts on any page of the console.
import { act, confirm, dialog, row, visit } from "./console-steps.mjs";

export const field = (page, label) => dialog(page).getByLabel(new RegExp(`^${label}( \\(optional\\))?$`));
export const card = (page, name) => page.getByRole("region", { name, exact: true });

// Fills in the open dialog; the texts are given by their labels.
export async function fill(page, texts) {
  for (const [label, text] of Object.entries(texts)) {
    await field(page, label).fill(text);
  }
}

export async function expandGroups(page) {
  for (const group of await dialog(page).locator("details").all()) {
    if (await group.getAttribute("open") === null) {
      await group.locator("summary").click();
    }
  }
}

// Opens the form of a published resource with all its fields.
export async function editResource(page, id) {
  await visit(page, "Published");
  await act(page, `Edit ${id}`);
  await field(page, "Display name").waitFor();
  await expandGroups(page);
}

// Opens the form of a card on the Settings page.
export async function openSettings(page, title) {
  await visit(page, "Settings");
  await act(card(page, title), /^(Edit|Set up)/);
}

// Runs the test of the open form, and returns what it shows.
export async function runTest(page) {
  const test = dialog(page).getByRole("group", { name: "Test" });
  await dialog(page).getByRole("button", { name: "Test", exact: true }).click();
  await test.getByText(/^(The test (passed|failed|could not run)|Nothing was tested)/).waitFor();
  return test.innerText();
}

// Tests a directory and saves it. ca is a PEM file. Returns the groups that the test found for the user.
export async function connectDirectory(page, { servers, ca, base, account, password, user }) {
  await openSettings(page, "Directory");
  await fill(page, {
    "Servers": [servers].flat().join("\n"), "Base DN": base, "Service account": account, "Password": password,
    "User to look up": user
  });
  await dialog(page).getByLabel("File for CA certificates").setInputFiles(ca);
  await dialog(page).getByText("sign-in.directory.ca=").waitFor();
  const report = await runTest(page);
  const [, groups] = /The test passed\.[^]*^Groups of [^:\n]+: (.+)$/m.exec(report) ?? [];
  if (!groups) {
    throw new Error(`expected the test to pass and to find ${user}, found: ${report}`);
  }
  await confirm(page, "Save");
  await card(page, "Directory").getByText(base, { exact: true }).waitFor();
  return groups.split(", ");
}

// Users can enroll by themselves for a week. This ends the page's sign-in, unless it came from 'usher console'.
export async function requireSecondFactor(page) {
  await openSettings(page, "Second factor");
  await field(page, "Require a second factor").check();
  await fill(page, { "Self-enrollment ends on": new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10) });
  await confirm(page, "Save");
}

// Publishes a command line or, without one, the installed application of that name.
export async function publishApplication(page, { id, name, commandLine, group, pool = "office" }) {
  await visit(page, "Published");
  await act(page, /^Publish/);
  await field(page, "Kind").selectOption("Application");
  await field(page, "Pool").selectOption(pool);
  if (commandLine) {
    await fill(page, { "Display name": name, "Command line": commandLine });
  } else {
    await dialog(page).getByRole("radio", { name, exact: true }).check();
  }
  await fill(page, { "ID": id, "Allowed groups": group });
  await confirm(page, "Publish");
  await row(page, name).getByRole("cell", { name: group }).waitFor();
}
