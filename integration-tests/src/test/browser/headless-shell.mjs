// For stories that open no desktop: Chromium's engine without its windows, which needs about half the CPU time.
import { existsSync } from "node:fs";
import { withBrowser } from "./browser.mjs";

const SHELL = "chromium-headless-shell";

// Falls back to the complete browser where Debian's package is not installed.
export const withHeadlessShell = (story) =>
  withBrowser(story, [], existsSync(`/usr/bin/${SHELL}`) ? SHELL : "chromium");
