// Commands of usher as lines for a POSIX shell.

// The line for these words; those that are false or empty are left out.
export function commandLine(words) {
  return ["usher", ...words.flat().filter(Boolean)].map(quoted).join(" ");
}

// An option with its value in one word, so that a value that begins with - or @ stays a value.
export function option(name, value) {
  return `--${name}=${value}`;
}

// The same, left out where the value is empty.
export function optional(name, value) {
  return value && option(name, value);
}

function quoted(word) {
  const [, name, value] = /^(--[a-z-]+=|)(.*)$/s.exec(word);
  return /^[\w@%+:,./-][\w@%+=:,./-]*$/.test(value) ? word : `${name}'${value.replaceAll("'", "'\\''")}'`;
}
