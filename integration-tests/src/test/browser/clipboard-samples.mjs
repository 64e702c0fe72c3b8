// Text of every kind and size through the clipboard of a tab. "shell" runs a line in the user's session.
import { createHash } from "node:crypto";

// A piece, and how often it is repeated. Odd lengths move the characters across the borders of the chunks.
export const SHORT = [["x", 1], ["Grüße’\r\n\tb\rc\n", 1], ["Grüße ’s. ", 1_600]];
const OTHERS = [
  ["Grüße ’s. ", 1_700], ["plain\n", 3_000], ["Danke 👍🏽 𠮷𝐀!", 1], ["a😀", 9_001], ["日本語 عربي 😀\r\n", 40_000]
];

const TO_CLIPBOARD = "xclip -sel c >/dev/null 2>&1";

export function copyInBrowser(page, piece, count = 1) {
  return page.evaluate(([text, times]) => navigator.clipboard.writeText(text.repeat(times)), [piece, count]);
}

export function copyOnDesktop(shell, piece, count = 1) {
  const bytes = `bytes.fromhex("${Buffer.from(piece).toString("hex")}") * ${count}`;
  return shell(`python3 -c 'import sys; sys.stdout.buffer.write(${bytes})' | ${TO_CLIPBOARD}`);
}

export async function awaitOnDesktop(shell, piece, count = 1) {
  const digest = createHash("sha256").update(piece.repeat(count)).digest("hex");
  const check = `got=$(timeout 9 xclip -o -sel c && echo .) && printf %s "\${got%.}" | sha256sum | grep -q ${digest}`;
  await shell(`timeout 50 sh -c 'until ${check}; do sleep 0.05; done'`).catch((cause) => {
    throw new Error(`the desktop does not get ${count} times ${JSON.stringify(piece)}`, { cause });
  });
}

export async function awaitInBrowser(page, piece, count = 1) {
  const isThere = async ([text, times]) => await navigator.clipboard.readText() === text.repeat(times);
  for (const end = Date.now() + 50_000; !await page.evaluate(isThere, [piece, count]); await page.waitForTimeout(20)) {
    if (Date.now() > end) {
      throw new Error(`the browser does not get ${count} times ${JSON.stringify(piece)}`);
    }
  }
}

export async function copyBothWays(page, shell, samples = [...SHORT, ...OTHERS]) {
  for (const [piece, count] of samples) {
    const start = Date.now();
    await copyInBrowser(page, piece, count);
    await awaitOnDesktop(shell, piece, count);
    const pasted = Date.now();
    const other = piece.replace(/^./u, "é");
    await copyOnDesktop(shell, other, count);
    await awaitInBrowser(page, other, count);
    console.log(`${Buffer.byteLength(piece) * count} bytes: ${pasted - start} ms in, ${Date.now() - pasted} ms out`);
  }
}
