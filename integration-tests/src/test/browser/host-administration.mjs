// The console's forms decide who gets a real host: ConsoleStories, AvailabilityStories and UserLimitStories.
import { editResource, field, fill } from "./administration-steps.mjs";
import { act, confirm, visit } from "./console-steps.mjs";
import { awaitTerminal, labPage, open, openConsole, signIn, withPage } from "./installed-site.mjs";

const [story, portal, ...rest] = process.argv.slice(2);

async function setDedication(admin, choice) {
  await visit(admin, "Pools");
  await act(admin, "Edit pool office");
  await field(admin, "Dedicated hosts").selectOption(choice);
  await confirm(admin, "Save");
}

async function reserveHostAndLicence(admin, browser) {
  const [ownerName, ownerPassword, otherName, otherPassword] = rest;
  const [owner, other] = [await labPage(browser), await labPage(browser)];
  // A host with an owner checks no other user's password, and this is the only host.
  await signIn(other, portal, otherName, otherPassword);
  const tile = other.getByRole("link", { name: "Planner", exact: true });
  await tile.waitFor();
  await openConsole(admin, portal);
  await setDedication(admin, "One for each user");
  await visit(admin, "Dedicated hosts");
  await act(admin, "Assign a host");
  await fill(admin, { "Host ID": "h1", "User name": ownerName });
  await confirm(admin, "Assign");

  // The other user asks first, and would get a host without an owner.
  await tile.click();
  await other.getByText(/You are number .1. in the queue/).waitFor();
  await signIn(owner, portal, ownerName, ownerPassword);
  await open(owner, "Planner");
  await awaitTerminal(owner);

  await editResource(admin, "planner");
  await fill(admin, { "Concurrent users": "1" });
  await confirm(admin, "Save");
  await visit(admin, "Dedicated hosts");
  await act(admin, "Release host h1");
  await confirm(admin, "Release");
  await setDedication(admin, "No");
  await visit(admin, "Hosts");
  await admin.getByText(`files of user ${ownerName}`).waitFor();
  await admin.getByRole("link", { name: "h1", exact: true }).click();
  await admin.getByText("This host gets no new user.").waitFor();
  await admin.screenshot({ path: "target/pictures/console-held-host.png" });
  await act(admin, "Confirm clean-up of host h1");
  await confirm(admin, "Confirm");
  await other.getByText("All licences are in use").waitFor();
}

async function addToTheWrongPoolAndMove(admin) {
  const [address] = rest;
  await openConsole(admin, portal);
  await visit(admin, "Hosts");
  await act(admin, "Add a Windows host");
  await field(admin, "Pool").selectOption("office");
  await fill(admin, { Address: address, ID: "plain" });
  await confirm(admin, "Add");
  await act(admin, "Move host plain");
  await field(admin, "Pool").selectOption("plain");
  await confirm(admin, "Move");
}

async function endJobs(admin) {
  const [user] = rest;
  await openConsole(admin, portal);
  await visit(admin, "Hosts");
  await admin.getByRole("link", { name: "h1", exact: true }).click();
  const usage = admin.getByRole("table", { name: "CPU and memory by user" });
  await usage.getByRole("row", { name: new RegExp(`${user}.* s-\\d+.* MiB.*Xorg`) }).waitFor();
  const jobs = usage.getByRole("row", { name: new RegExp(`${user}.*Detached jobs`) });
  await jobs.waitFor();
  await admin.screenshot({ path: "target/pictures/console-host-usage.png", fullPage: true });
  await jobs.getByRole("button", { name: "End jobs" }).click();
  await confirm(admin, "End jobs");
  await jobs.waitFor({ state: "hidden" });
}

await withPage({ reserveHostAndLicence, addToTheWrongPoolAndMove, endJobs }[story]);
