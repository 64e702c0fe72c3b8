// The keyboard layout that the desktop gets. Browsers send the places of keys, so the host has to know their letters.

// The identifiers of RDP, by the language tag that names the layout.
export const LAYOUTS = {
  "en-US": 0x409, "en-GB": 0x809, de: 0x407, "de-CH": 0x807, fr: 0x40c, "fr-BE": 0x813, "fr-CH": 0x100c,
  es: 0x40a, "es-419": 0x80a, it: 0x410, pt: 0x816, "pt-BR": 0x416, da: 0x406, nb: 0x414, sv: 0x41d, fi: 0x40b,
  pl: 0x415, ru: 0x419, ja: 0x411, ko: 0x412
};

// Keys by whose letters a layout is known; the first line that fits counts.
const TELLTALES = [
  ["de-CH", { KeyY: "z", Semicolon: "ö", Minus: "'" }],
  ["de", { KeyY: "z", Semicolon: "ö" }],
  ["fr-CH", { KeyY: "z", Semicolon: "é" }],
  ["fr-BE", { KeyQ: "a", Digit6: "§" }],
  ["fr", { KeyQ: "a" }],
  ["es", { Semicolon: "ñ", Backslash: "ç" }],
  ["es-419", { Semicolon: "ñ" }],
  ["it", { Semicolon: "ò" }],
  ["pt", { Semicolon: "ç", Minus: "'" }],
  ["pt-BR", { Semicolon: "ç" }],
  ["da", { Semicolon: "æ" }],
  ["nb", { Semicolon: "ø" }],
  ["sv", { Semicolon: "ö" }],
  ["en-GB", { Backslash: "#" }]
];

// Layouts whose letters lie as in the United States: only the language tells them apart.
const LIKE_US = ["pl", "ru", "ja", "ko"];

// The user's choice; else what the keys say, which only some browsers tell; else what the language suggests.
export async function keyboardLayout() {
  const chosen = localStorage.getItem("keyboard");
  if (Object.hasOwn(LAYOUTS, chosen)) {
    return chosen;
  }
  const spoken = [navigator.language, navigator.language.slice(0, 2)].find((tag) => Object.hasOwn(LAYOUTS, tag));
  const keys = await navigator.keyboard?.getLayoutMap().catch(() => undefined);
  if (!keys?.size) {
    return spoken ?? "en-US";
  }
  const known = TELLTALES.find(([, letters]) => Object.entries(letters).every(([key, is]) => keys.get(key) === is));
  return known?.[0] ?? (LIKE_US.includes(spoken) ? spoken : "en-US");
}

export function chooseKeyboardLayout(tag) {
  localStorage.setItem("keyboard", tag);
}
