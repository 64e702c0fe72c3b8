// The idle timeout of a tab: part of PortalStories.
import { usher } from "./commands.mjs";
import { picture, step, until } from "./portal-steps.mjs";

function skipMinutes(page, minutes) {
  return page.evaluate((skipped) => {
    const now = Date.now;
    Date.now = () => now() + skipped;
  }, minutes * 60_000);
}

// Alice has a desktop in "page", in a pool with an idle timeout of an hour.
export async function leaveIdle(page) {
  const warning = page.getByText("about to be disconnected");
  await step("she gives no input, is warned, and stays by moving the mouse", async () => {
    await page.mouse.move(400, 400);
    await skipMinutes(page, 59);
    await warning.waitFor();
    await picture(page, "idle-warning");
    await page.mouse.move(410, 410);
    await warning.waitFor({ state: "detached" });
    await skipMinutes(page, 59);
    await warning.waitFor();
  });
  await step("her laptop sleeps past the timeout, and moving the mouse comes too late", async () => {
    await skipMinutes(page, 1);
    await page.mouse.move(420, 420);
    await page.getByText("You were disconnected because you were inactive.").waitFor();
    await picture(page, "idle-disconnected");
    await until("the host has reported it", async () =>
      (await usher("session", "list", "--user=alice")).sessions[0].state === "STATE_DISCONNECTED");
    await page.getByRole("button", { name: "Reconnect" }).click();
  });
}
