// The second line of a tile.
import { text } from "./texts.js";

/**
 * Empty where it would only repeat the name.
 * @param {{ name: string, kind: string, running?: boolean, earlier?: boolean, lost?: boolean }} tile
 */
export function noteOf({ name, kind, running, earlier, lost }) {
  if (lost || earlier) {
    return text(lost ? "notResponding" : "earlierSession");
  }
  const note = text(running ? "running" : kind);
  return note.toLowerCase() === name.toLowerCase() ? "" : note;
}
