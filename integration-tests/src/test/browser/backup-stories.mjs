// Scheduled backups in the console.
import { accept, act, confirm, dialog, fitsEverywhere, visit } from "./console-steps.mjs";

const brokers = (page) => page.getByRole("table", { name: "Backups by broker" });

// For a site whose backups are off. Returns when a broker has a backup.
export async function scheduleBackups(page, passphrase) {
  await visit(page, "Backups");
  await act(page, "Schedule backups");
  await dialog(page).getByLabel(/^Passphrase/).fill(passphrase);
  await dialog(page).getByLabel("Repeat the passphrase").fill(`${passphrase}!`);
  await dialog(page).getByText("The two passphrases differ.").waitFor();
  await dialog(page).getByLabel("Repeat the passphrase").fill(passphrase);
  await confirm(page, "Save");
  await brokers(page).getByText("Verified").first().waitFor();
}

export async function backupsAreScheduledAndTakenOnRequest(page) {
  await visit(page, "Backups");
  await page.getByText("They lack the site's keys").waitFor();
  await brokers(page).getByText("Verified").first().waitFor();
  await fitsEverywhere(page, "default-backups");
  await turnOff(page);
  await scheduleBackups(page, "correct horse battery staple");
  await act(page, "Back up now");
  await confirm(page, "Back up");
  await brokers(page).getByText("_extra.backup").first().waitFor();
  await act(page, "Change schedule");
  await dialog(page).getByLabel("Backups to keep").fill("14");
  await confirm(page, "Save");
  await page.getByText("Each broker keeps 14 daily backups").waitFor();
  await fitsEverywhere(page, "backups");
  await turnOff(page);
}

async function turnOff(page) {
  await act(page, "Turn off backups");
  await accept(page, "Turn off");
  await page.getByText("Backups are not scheduled.", { exact: true }).waitFor();
}
