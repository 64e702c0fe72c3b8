// Runs the usher command in the JVM of the test (CommandServer), since a process costs seconds of CPU.
import assert from "node:assert/strict";
import { site } from "./portal-steps.mjs";

export async function usher(...words) {
  return JSON.parse(await usherText(...words) || "{}");
}

// For a command that also prints advice.
export async function usherText(...words) {
  const response = await fetch(site.commands, { method: "POST", body: JSON.stringify(words) });
  const printed = await response.text();
  assert.ok(response.ok, printed);
  return printed;
}
