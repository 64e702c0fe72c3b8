// Finds text that was meant for a program.
import assert from "node:assert/strict";

const RAW = {
  "an enum constant": /\b[A-Z]{2,}(?:_[A-Z]+)+\b/,
  "a Java record or class": /[[{]\w+=|Optional\[|\b(?:java|io)\.[a-z]+\.|\w+Exception\b|: \/\d/,
  "an etag": /\betag\b/i,
  "a number of seconds": /\b\d{3,}(?: ?s\b| seconds)|\b\d{4,}ms|\b1\d{12}\b|\bPT\d/,
  "a wrong plural": /(?<![\w,.-]|of )1 (?:host|session|user|resource|schedule|folder|pool|seat|day|hour|change)s\b/,
  "a missing value": /\b(?:undefined|null|NaN)\b|\[object |Invalid Date/
};

// Commands are for programs, and so are left out.
export async function assertNoRawText(page, name) {
  const text = await page.evaluate(() => {
    const place = document.querySelector("dialog[open]") ?? document.body;
    return [...place.querySelectorAll("code")]
      .reduce((rest, code) => rest.replace(code.innerText, ""), place.innerText);
  });
  const found = text.split("\n").flatMap((line) =>
    Object.entries(RAW).filter(([, pattern]) => pattern.test(line)).map(([kind]) => `${kind}: ${line}`));
  assert.deepEqual(found, [], `${name} shows ${found.join("\n")}`);
}
