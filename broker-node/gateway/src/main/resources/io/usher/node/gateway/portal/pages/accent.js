// Makes a site's colour readable as text and as a button, in the light and the dark theme.

// WCAG asks for 4.5, and a button under the pointer is a little brighter.
const CONTRAST = 5;
// Of the backgrounds in base.css, those that give the least contrast.
const LIGHT_PAGE = channels("#f6f7f9");
const DARK_SURFACE = channels("#1b212a");
const STEP = 0.02;

/** @param {string} colour as #rrggbb */
export function accents(colour) {
  return { light: readable(channels(colour), LIGHT_PAGE, 0), dark: readable(channels(colour), DARK_SURFACE, 255) };
}

/**
 * Mixes in as little black or white as it takes.
 * @type {(colour: number[], background: number[], grey: number) => string}
 */
function readable(colour, background, grey) {
  let mixed = colour;
  for (let share = STEP; contrast(mixed, background) < CONTRAST; share += STEP) {
    mixed = colour.map((level) => Math.round(level + share * (grey - level)));
  }
  return `rgb(${mixed.join(" ")})`;
}

/** @param {string} colour */
function channels(colour) {
  return [1, 3, 5].map((at) => parseInt(colour.slice(at, at + 2), 16));
}

/** @type {(one: number[], other: number[]) => number} */
function contrast(one, other) {
  const ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
  return Math.max(ratio, 1 / ratio);
}

/** @param {number[]} colour */
function luminance(colour) {
  const [red, green, blue] = colour.map((level) => level / 255)
    .map((level) => level <= 0.04045 ? level / 12.92 : ((level + 0.055) / 1.055) ** 2.4);
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
