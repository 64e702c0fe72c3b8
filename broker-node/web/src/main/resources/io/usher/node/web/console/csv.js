// CSV of RFC 4180 whose cells a spreadsheet does not take for formulas, by the same rules as `usher report --csv`.

// Spreadsheets skip blanks before a formula, and some take the full-width signs too.
const FORMULA = /^(?:[\s\p{Z}\p{Cf}]*[=+\-@\uFF1D\uFF0B\uFF0D\uFF20]|[\t\r\n])/u;
// Many locales separate cells by semicolons, and would begin a cell inside a text despite its quotes.
const INNER_FORMULA = /([;\t\r\n])(?=[\s\p{Z}\p{Cf}"]*[=+\-@])/gu;

/** @param {string | number} value */
function cell(value) {
  const text = `${value}`;
  const safe = (FORMULA.test(text) ? `'${text}` : text).replace(INNER_FORMULA, "$1'");
  return /[",;\t\r\n]/.test(safe) ? `"${safe.replaceAll("\"", "\"\"")}"` : safe;
}

/**
 * Lets the browser save a table. The byte order mark tells spreadsheets that it is UTF-8.
 * @param {string} name of the file
 * @param {(string | number)[][]} rows the heads first
 */
export function saveCsv(name, rows) {
  const link = document.createElement("a");
  const lines = rows.map((row) => `${row.map(cell).join(",")}\r\n`);
  link.href = URL.createObjectURL(new Blob(["\uFEFF", ...lines], { type: "text/csv" }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
