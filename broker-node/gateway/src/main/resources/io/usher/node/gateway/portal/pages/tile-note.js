// The second line of a tile.
import { text } from "./texts.js";

/**
 * Empty where it would only repeat the name.
 * @param {{ name: string, kind: string, running?: boolean }} tile
 */
export function noteOf({ name, kind, running }) {
  const note = text(running ? "running" : kind);
  return note.toLowerCase() === name.toLowerCase() ? "" : note;
}
