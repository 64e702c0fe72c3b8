// Finds the name that a mistyped one may mean.

/**
 * The names that differ by one or two keystrokes, the closest first. Short names may differ by only one.
 * @param {string} typed
 * @param {string[]} names
 */
export function closeTo(typed, names) {
  const text = typed.toLowerCase();
  const limit = text.length < 6 ? 1 : 2;
  return names.filter((name) => Math.abs(name.length - text.length) <= limit)
    .map((name) => ({ name, edits: distance(text, name.toLowerCase()) }))
    .filter(({ edits }) => edits > 0 && edits <= limit)
    .sort((one, other) => one.edits - other.edits).map(({ name }) => name);
}

/**
 * Counts insertions, deletions, replacements and swaps of neighbours.
 * @param {string} one
 * @param {string} other
 */
function distance(one, other) {
  const rows = [Array.from({ length: other.length + 1 }, (_, column) => column)];
  for (let i = 1; i <= one.length; i++) {
    rows[i] = [i];
    for (let j = 1; j <= other.length; j++) {
      const isSwap = i > 1 && j > 1 && one[i - 1] === other[j - 2] && one[i - 2] === other[j - 1];
      rows[i][j] = Math.min(rows[i - 1][j] + 1, rows[i][j - 1] + 1,
        rows[i - 1][j - 1] + Number(one[i - 1] !== other[j - 1]), isSwap ? rows[i - 2][j - 2] + 1 : Infinity);
    }
  }
  return rows[one.length][other.length];
}
